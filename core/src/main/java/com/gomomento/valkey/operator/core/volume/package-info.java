/** The values for volumes. They say what users ask for, what is noted on a claim, what is read from a volume, and how a server starts on one. */
package com.gomomento.valkey.operator.core.volume;
