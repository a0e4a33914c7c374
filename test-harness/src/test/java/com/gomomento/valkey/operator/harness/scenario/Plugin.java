package com.gomomento.valkey.operator.harness.scenario;

import java.util.List;

/** The plugin {@code kubectl valkey} of this checkout. */
public final class Plugin {

    private Plugin() {}

    /** Runs kubectl with the plugin. The word {@code -n} gets the scenario's namespace. */
    public static String kubectl(Scenario scenario, String words) {
        return HostCommand.run(
                300,
                List.of(
                        "bash",
                        "-c",
                        "PATH=$PATH:$0/deploy/plugin; kubectl "
                                + words.replaceAll("(?<= )-n\\b", "-n " + scenario.namespace()),
                        scenario.bench().cluster().repository().toString()),
                "");
    }
}
