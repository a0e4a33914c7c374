package com.gomomento.valkey.operator.core.plan;

import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.scene.Scene;
import com.gomomento.valkey.operator.core.scene.SceneNode;
import java.util.Optional;

/** Pods on a Kubernetes that can change their limits while they run. */
final class ResizablePods {
    static final long MIB = 1L << 20;

    private ResizablePods() {}

    /** Returns an Active cluster whose pods have 100 MiB and a whole CPU, as its spec says. */
    static Scene active(int shards, int replicas) {
        Scene scene = Scene.active(shards, replicas);
        for (SceneNode node : scene.nodes) {
            node.maxBytes = ServerConfig.maxmemory(scene.spec());
            node.keepPresentSpec();
            node.sizing = sized(100);
        }
        return scene;
    }

    static PodView.Limits limits(long mebibytes) {
        return new PodView.Limits(1000, mebibytes * MIB);
    }

    static Optional<PodView.Sizing> sized(long mebibytes) {
        return Optional.of(new PodView.Sizing(limits(mebibytes), limits(mebibytes), Optional.empty()));
    }
}
