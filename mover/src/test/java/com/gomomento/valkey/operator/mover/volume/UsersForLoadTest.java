package com.gomomento.valkey.operator.mover.volume;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A default user that lacks any right would make the server skip transactions. One that is left on with more rights would let strangers in. */
class UsersForLoadTest {

    private static final String OTHERS = "user _operator on #abc +info\nuser app on #def ~caf\u00c3\u00a9:* +@read\n";

    @TempDir
    private Path folder = Path.of(".");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "off",
                "on nopass resetkeys resetchannels -@all ~public:* +@all",
                "on #abc resetkeys resetchannels -@all %R~* +@all",
                "on #abc resetkeys resetchannels -@all ~* +@all -@dangerous",
                "on #abc resetkeys resetchannels -@all ~* +@all resetkeys",
                "on #abc resetkeys resetchannels -@all +@read (resetchannels ~* +@all )"
            })
    void aNarrowDefaultUserIsOffAndHasAllRights(String rules) throws IOException {
        assertThat(Files.readString(write(rules), StandardCharsets.ISO_8859_1))
                .isEqualTo("user default off ~* &* +@all\n" + OTHERS);
    }

    @ParameterizedTest
    @ValueSource(strings = {"on nopass ~* &* +@all", "on #abc resetkeys resetchannels -@all +@all ~* &news"})
    void oneWithAllRightsStaysAsTheClusterHasIt(String rules) throws IOException {
        assertThat(Files.readSymbolicLink(write(rules))).isEqualTo(folder.resolve("users.acl"));
    }

    @Test
    void aSecondRunNeverWritesThroughTheLinkOfTheFirst() throws IOException {
        write("on nopass ~* &* +@all");

        assertThat(Files.isSymbolicLink(write("off"))).isFalse();
        assertThat(Files.readString(folder.resolve("users.acl"), StandardCharsets.ISO_8859_1))
                .endsWith("user default off\n");
    }

    @Test
    void noClientCanLogInToAPartOfARestore() throws IOException {
        assertThat(Files.readString(write("on nopass ~* &* +@all", true), StandardCharsets.ISO_8859_1))
                .isEqualTo("user default off ~* &* +@all\nuser _operator on #abc +info\n");
    }

    private Path write(String rules) throws IOException {
        return write(rules, false);
    }

    private Path write(String rules, boolean closed) throws IOException {
        Path users = Files.writeString(
                folder.resolve("users.acl"), OTHERS + "user default " + rules + "\n", StandardCharsets.ISO_8859_1);
        UsersForLoad.write(users, folder.resolve("load.acl"), closed);
        return folder.resolve("load.acl");
    }
}
