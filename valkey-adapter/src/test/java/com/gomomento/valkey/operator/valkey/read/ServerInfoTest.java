package com.gomomento.valkey.operator.valkey.read;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.observe.LoadedModules;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Modules write what they like into {@code INFO}. Without this care, a server with a module would count as one that does not answer. */
class ServerInfoTest {

    private static final String OWN = "# Stats\r\nunexpected_error_replies:3\r\n\r\n";
    private static final String KEYSPACE = "# Keyspace\r\ndb0:keys=1\r\n";

    @Test
    void theSectionsOfModulesAreLeftOut() throws MalformedReply {
        ServerInfo info =
                ServerInfo.parse(OWN + "# Modules\r\nmodule:name=ReJSON,ver=1\r\nmodule:name=lua,ver=1\r\n\r\n"
                        + KEYSPACE + "\r\n# json_core\r\nno colon\r\ndb0:twice\r\nmodule:name=false,ver=1\r\n");

        assertThat(info.modules()).contains(new LoadedModules(new TreeSet<>(List.of("lua", "rejson")), 3));
        assertThat(info.fields().find("db0")).contains("keys=1");
    }

    /** A primary that required a replica for a wrong line would refuse writes. */
    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "state=online,offset=7,lag=2; true",
                "state=online,offset=7,lag=0,type=replica; true",
                "state=online,offset=7,lag=3; false",
                "state=online,offset=7,lag=12; false",
                "state=wait_bgsave,offset=0,lag=0; false"
            })
    void onlyAReplicaInSyncWithASmallLagIsHeard(String rest, boolean heard) throws MalformedReply {
        String text = OWN + "# Replication\r\nslave0:ip=10.0.0.2,port=6379," + rest + "\r\n";
        assertThat(ServerInfo.parse(text).hearsReplica()).isEqualTo(heard);
    }

    @Test
    void noModulesDiffersFromNotKnown() throws MalformedReply {
        assertThat(ServerInfo.parse(OWN + "# Modules\r\n\r\n" + KEYSPACE)
                        .modules()
                        .orElseThrow()
                        .names())
                .isEmpty();
        assertThat(ServerInfo.parse(OWN + KEYSPACE).modules()).isEmpty();
    }
}
