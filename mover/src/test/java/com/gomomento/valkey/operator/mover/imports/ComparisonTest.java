package com.gomomento.valkey.operator.mover.imports;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.mover.wire.Info;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which differences between a source and a cluster are worth a warning. {@code ImportComparisonIT} has real servers. */
class ComparisonTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            timeout                    | 300                         | 0             | {timeout: 300}
            notify-keyspace-events     | xE                          | AKE           | {}
            notify-keyspace-events     | AK                          | xK            | {notify-keyspace-events: AK}
            notify-keyspace-events     | x                           | ''            | {}
            notify-keyspace-events     | $ocE                        | ''            | {notify-keyspace-events: $E}
            maxclients                 | 10000                       | 4096          | {}
            maxclients                 | 20000                       | 4096          | {maxclients: 20000}
            maxclients                 | 20000                       | 30000         | {}
            client-output-buffer-limit | normal 0 0 0 pubsub 0 0 0   | pubsub 99 0 0 | {client-output-buffer-limit: pubsub 0 0 0}
            client-output-buffer-limit | pubsub 33554432 8388608 60  | pubsub 99 0 0 | {}
            """)
    void aSettingCountsIfApplicationsWouldMissIt(String name, String source, String cluster, String remedy) {
        Settings theirs = new Settings(Map.of(name, source));

        assertThat(Settings.asYaml(theirs.missingIn(new Settings(Map.of(name, cluster)))))
                .isEqualTo(remedy);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            /etc/redis.conf                ; false ; get psync replconf cluster|meet cluster|slots dump ; cluster|slots dump get
            /etc/redis.conf                ; true  ; get scan dump                                      ; get
            /etc/redis.conf                ; false ; client|kill config|get                             ; client|kill config|get
            /etc/redis.conf                ; false ; get client|kill slaveof config|rewrite             ; get
            /etc/valkey/config/valkey.conf ; false ; get config|get config|set acl|list client|kill     ; get
            """)
    void onlyTheCommandsOfApplicationsCount(String configFile, boolean scans, String ran, String counted) {
        Info stats = Info.parse(Stream.of(ran.split(" ", -1))
                .map(command -> "cmdstat_" + command + ":calls=1,usec=1\n")
                .collect(Collectors.joining("", "cmdstat_debug:calls=0,rejected_calls=1\n", "")));

        assertThat(new CommandStats(stats).ofApplications(Info.parse("config_file:" + configFile), scans, 0))
                .containsExactly(counted.split(" ", -1));
    }
}
