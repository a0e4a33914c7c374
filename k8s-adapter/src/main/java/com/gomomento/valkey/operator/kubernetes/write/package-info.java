/** Creates, changes and deletes Kubernetes objects. This package is no API. */
package com.gomomento.valkey.operator.kubernetes.write;
