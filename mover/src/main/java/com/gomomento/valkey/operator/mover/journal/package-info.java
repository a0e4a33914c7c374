/** Stores every write of a cluster, and finds the files that lead to a chosen time. docs/dev/JOURNAL.md explains it. This package is no API. */
package com.gomomento.valkey.operator.mover.journal;
