/** What the operator notes and reads back later: on a pod, or in its memory. */
package com.gomomento.valkey.operator.core.plan.note;
