package com.gomomento.valkey.operator.harness.docs;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.scenario.Claims;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Follows the steps that copy keys from a volume, for a claim on which the key {@code entry} has the value {@code kept}. {@code version} is that of the servers. */
public record KeptVolumePage(Claims claims, String claim, String version, Path folder) {

    static final String PAGE = "docs/user/RECOVERY.md";
    static final String HEADING = "Copy keys from a volume";

    /** Takes all steps but the last, after which the cluster has the value under {@code entry:kept}. */
    public void copyBack() throws IOException, InterruptedException {
        List<Pages.Block> steps = steps();
        for (Pages.Block step : steps.subList(0, steps.size() - 1)) {
            follow(step);
        }
        String read = "kubectl valkey cli " + claims.cluster().name() + " -n "
                + claims.cluster().namespace() + " -- GET entry:kept";
        assertThat(reader().run(steps.getLast(), List.of(read + " | grep -x kept"), ""))
                .isEmpty();
    }

    /** Deletes the claim, and acknowledges the loss with the command in its message. */
    public void giveUp() throws IOException, InterruptedException {
        follow(steps().getLast());
        String loss = claims.condition("DataLost");
        assertThat(reader().run(steps().getLast(), List.of(loss.substring(loss.lastIndexOf("kubectl annotate")))))
                .isEmpty();
        Patience.until(
                Claims.LIMIT,
                "the conditions about the volume to end",
                () -> claims.condition("DataLost").isEmpty()
                        && !claims.condition("NeedsAttention").contains(claim));
    }

    private static List<Pages.Block> steps() {
        return Pages.section(PAGE, HEADING).stream()
                .filter(block -> !block.language().equals("text"))
                .toList();
    }

    private void follow(Pages.Block step) throws IOException, InterruptedException {
        String text = adapted(step);
        if (step.file().isPresent()) {
            Files.writeString(folder.resolve(step.file().get()), text);
        }
        Pages.Block here = new Pages.Block(step.page(), step.line(), step.language(), text);
        assertThat(reader().run(
                                here,
                                Reader.commands(here),
                                Pages.output(step).map(this::adapted).orElse("")))
                .isEmpty();
    }

    private String adapted(Pages.Block block) {
        return block.commands()
                .replace("default", claims.cluster().namespace())
                .replace("shop-valkey-8c04d", claim)
                .replace("shop-valkey", claims.cluster().name())
                .replace("memory: 1Gi", "memory: 128Mi")
                .replace("valkey:9.1.2", "valkey:" + version);
    }

    private Reader reader() {
        return new Reader(claims.scenario().bench().cluster(), folder);
    }
}
