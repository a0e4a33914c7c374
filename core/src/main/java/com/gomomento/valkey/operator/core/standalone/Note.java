package com.gomomento.valkey.operator.core.standalone;

import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.Term;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What the operator writes into a standalone server with each change of its role. Servers never restart, so a note lives exactly as long
 * as the data that it describes.
 */
public sealed interface Note {
    /** Returns the text that is stored. Servers allow only letters, digits and a few signs in it. */
    String text();

    /** The server was promoted, and began the term with this number. */
    record Leads(long term) implements Note {
        private static final Pattern FORM = Pattern.compile("primary-([1-9]\\d{0,14})");

        @Override
        public String text() {
            return "primary-" + term;
        }
    }

    /**
     * The server was told to follow a primary. Its data stays as old as it was until it has reached that primary.
     *
     * @param term of that primary
     * @param ip its address
     * @param stream the replica's {@code master_replid} when it was told
     * @param earlier the number of the term that its data was from at that time; 0 if it had none
     */
    record Follows(Term term, String ip, String stream, long earlier) implements Note {
        private static final Pattern FORM =
                Pattern.compile("replica-([1-9]\\d{0,14})-([0-9a-f]{40})-([\\w.]{1,45})-(\\w{1,40})-(\\d{1,15})");

        @Override
        public String text() {
            return "replica-" + term.number() + "-" + term.primary() + "-" + ip.replace(':', '_') + "-" + stream + "-"
                    + earlier;
        }
    }

    /** Reads a note; empty for a new server, and for a text that somebody else has written. */
    static Optional<Note> read(String text) {
        Matcher leads = Leads.FORM.matcher(text);
        if (leads.matches()) {
            return Optional.of(new Leads(Long.parseLong(leads.group(1))));
        }
        Matcher follows = Follows.FORM.matcher(text);
        return follows.matches()
                ? Optional.of(new Follows(
                        new Term(Long.parseLong(follows.group(1)), new NodeId(follows.group(2))),
                        follows.group(3).replace('_', ':'),
                        follows.group(4),
                        Long.parseLong(follows.group(5))))
                : Optional.empty();
    }
}
