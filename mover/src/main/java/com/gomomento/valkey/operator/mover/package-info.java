/** The mover: a program that does one task, reports on its standard output, and ends. */
package com.gomomento.valkey.operator.mover;
