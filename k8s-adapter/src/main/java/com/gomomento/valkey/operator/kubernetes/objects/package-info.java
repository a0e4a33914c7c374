/** Builds and reads the Kubernetes objects of a cluster. It makes no call. This package is no API. */
package com.gomomento.valkey.operator.kubernetes.objects;
