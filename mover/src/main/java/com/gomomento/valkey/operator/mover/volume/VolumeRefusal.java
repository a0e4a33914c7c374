package com.gomomento.valkey.operator.mover.volume;

/** The program can't do what it was asked to. The message is a sentence for people. */
final class VolumeRefusal extends Exception {

    private static final long serialVersionUID = 1;

    VolumeRefusal(String sentence) {
        super(sentence);
    }
}
