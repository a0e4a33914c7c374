package com.gomomento.valkey.operator.core.plan.volumes;

import static com.gomomento.valkey.operator.core.plan.situation.WaitsUntil.waitsUntil;

import com.gomomento.valkey.operator.core.model.ClusterSpec;
import com.gomomento.valkey.operator.core.model.ServerVersion;
import com.gomomento.valkey.operator.core.model.ServiceName;
import com.gomomento.valkey.operator.core.observe.LoadedModules;
import com.gomomento.valkey.operator.core.observe.NodeReport.Reachable;
import com.gomomento.valkey.operator.core.plan.Guards;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.member.ServerExit;
import com.gomomento.valkey.operator.core.plan.note.Announcement;
import com.gomomento.valkey.operator.core.plan.note.Directives;
import com.gomomento.valkey.operator.core.plan.note.LoadDirectives;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.situation.MemoryFit;
import com.gomomento.valkey.operator.core.plan.situation.ShardMemory;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.plan.situation.WaitsUntil;
import com.gomomento.valkey.operator.core.volume.Reading;
import com.gomomento.valkey.operator.core.volume.Volume;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Makes sure that a server has all data of its old volume before it joins the cluster. Until then no other volume is deleted.
 *
 * <p>{@link LoadDirectives} make the server end at a command that fails. This class covers what a server does not notice by itself.
 */
record LoadCheck(Volume volume, Situation situation, Draft draft) {

    /** Annotation of a ValkeyCluster: the volumes from which a shard may start with less than their data. */
    private static final String ACCEPT = Markers.PREFIX + "accept-partial-load";

    /** A full server needs a little more or less after a load than before. */
    private static final int TOLERANCE_PERCENT = 10;

    /** Returns why the shard's server must not be started on these files. */
    Optional<String> refusal(Reading reading) {
        ClusterSpec spec = new StartSpec(volume, situation).current();
        ServerVersion reader = spec.server().version();
        Optional<ServerVersion> writer = Member.version(reading.version());
        if (writer.filter(version -> !Guards.canRead(reader, version)).isPresent()) {
            return Optional.of("volume " + volume.name() + " was written by Valkey " + writer.get() + ", and Valkey "
                    + reader + " can't read it; use a ValkeyImage of "
                    + writer.get().release() + " or newer");
        }
        // A ValkeyImage may leave out the patch. The file then tells which version its image has.
        ServerVersion runs = writer.filter(
                        version -> reader.patch() == 0 && version.release().equals(reader.release()))
                .orElse(reader);
        if (reading.hasTransactions() && LoadDirectives.duplicatesKeys(spec, runs)) {
            return Optional.of("volume " + volume.name() + " has transactions, and Valkey " + runs
                    + " duplicates keys when it loads them; use a ValkeyImage of 9.0.2 or newer");
        }
        return Optional.empty();
    }

    /** True if the user lets the shard start from this volume although data is lost by that. */
    static boolean isAccepted(Volume volume, Situation situation) {
        return SkippedVolumes.names(situation.metadata().annotation(ACCEPT).orElse(""))
                .contains(volume.name());
    }

    /** True if the last server of the shard has ended at a command of its file. */
    boolean hasFailedAtACommand() {
        return Optional.ofNullable(situation.deaths().lastExits().get(volume.shard()))
                .filter(exit -> exit.cause() == ServerExit.Cause.AOF_COMMAND)
                .isPresent();
    }

    /** Returns advice for the message if starts keep failing at a command. It first suggests a change of the spec, which may fix the load. */
    String words() {
        return situation.deaths().crashing(volume.shard()).isPresent()
                        && hasFailedAtACommand()
                        && !isAccepted(volume, situation)
                ? "; give the server the databases and modules that it had, or "
                        + offer("and skip the commands that fail")
                : "";
    }

    /** Returns the command that accepts a partial load. */
    private String offer(String price) {
        return SkippedVolumes.offer(price, situation.metadata().key(), ACCEPT, volume.name());
    }

    /** True if the server has skipped commands without the user's consent, as a server that an earlier release has started does. */
    boolean hasSkippedUnasked(Reachable server) {
        return skipped(server) > 0 && !isAccepted(volume, situation);
    }

    /** Returns why a server that has loaded must not serve, because it would evict keys at once. */
    Optional<String> lackOfMemory(Member member, Reachable server) {
        if (!wouldEvict(member, server) || isAccepted(volume, situation)) {
            return Optional.empty();
        }
        return Optional.of("its data needs "
                + MemoryFit.mebibytes(server.memory().usedBytes()) + ", and it would evict keys down to "
                + MemoryFit.mebibytes(room(member, server, situation))
                + "; raise resources.memory or maxmemory, or "
                + offer("and evict them"));
    }

    /** Reports what a load has lost. Returns what has to happen before the server joins. */
    Optional<WaitsUntil> finish(Member member, Reachable server, Outage outage) {
        boolean waits = (skipped(server) > 0 || wouldEvict(member, server)) && !keepsOthers(server, outage);
        return waits ? waitsUntil("the other volumes of the shard are marked as skipped") : Optional.empty();
    }

    /** Returns the command that gives a server its usual directives, with which it takes writes. Empty if it has them. */
    static Optional<ValkeyAction> usualDirectives(Member member, Reachable server, Situation situation) {
        SortedMap<String, String> changes =
                LoadDirectives.afterwards(server.directives(), usersDirectives(member, situation));
        if (changes.containsKey(LoadDirectives.POLICY)
                && room(member, server, situation) > server.memory().maxBytes()) {
            changes.put("maxmemory", Long.toString(room(member, server, situation)));
        }
        // Its peers may announce outside ports, which don't work with their addresses.
        if (Announcement.BY_ADDRESS.equals(server.directives().get(Announcement.TYPE))
                && situation
                        .cluster()
                        .kubernetes()
                        .clientObjects()
                        .service(ServiceName.EXTERNAL)
                        .filter(service -> !service.announced().isEmpty())
                        .isPresent()) {
            changes.put(Announcement.TYPE, Announcement.BY_NAME);
        }
        return changes.isEmpty()
                ? Optional.empty()
                : Optional.of(new ValkeyAction.SetDirectives(member.name(), server.id(), changes));
    }

    /** Reports the loss, and returns true once the other volumes are safe from deletion. */
    private boolean keepsOthers(Reachable server, Outage outage) {
        draft.losses()
                .noteData("shard " + outage.shard().index() + " starts from volume " + volume.name()
                        + (skipped(server) > 0
                                ? " without " + skipped(server) + " of its commands, which the log of the server names"
                                : " with less memory than its data needs, and evicts keys"));
        List<Volume> others = outage.candidates().stream()
                .map(CandidateVolume::volume)
                .filter(other -> !other.name().equals(volume.name()) && !SkippedVolumes.isNoted(other))
                .toList();
        others.forEach(other -> SkippedVolumes.note(other, draft));
        return others.isEmpty();
    }

    private static long skipped(Reachable server) {
        return server.load()
                .details()
                .modules()
                .map(LoadedModules::failedCommands)
                .orElse(0L);
    }

    /** True if the server would evict keys at once. An {@code allkeys} cluster does so whenever it shrinks, so only a deleted one's volume counts. */
    private boolean wouldEvict(Member member, Reachable server) {
        ClusterSpec spec = situation.spec().resolved().withDirectives(usersDirectives(member, situation));
        long room = room(member, server, situation);
        return room > 0
                && server.memory().usedBytes() > room + room / 100 * TOLERANCE_PERCENT
                && (MemoryFit.evictsWhatExpires(spec) || (MemoryFit.evicts(spec) && isOfADeletedCluster()));
    }

    private boolean isOfADeletedCluster() {
        return VolumeNotes.has(volume, VolumeNotes.LEFT_BY)
                && LastPod.server(volume, situation).isEmpty();
    }

    /** Returns the server's {@code maxmemory}, or more if somebody has raised the limit of its pod; 0 for none. */
    private static long room(Member member, Reachable server, Situation situation) {
        long own = server.memory().maxBytes();
        return ShardMemory.limits(member, situation)
                .filter(limits -> own > 0 && limits.raised())
                .map(limits -> Math.max(own, limits.maxmemory()))
                .orElse(own);
    }

    private static SortedMap<String, String> usersDirectives(Member member, Situation situation) {
        Optional<Directives> written = situation.inputs().directives().written(member);
        return written.map(Directives::values).orElseGet(TreeMap::new);
    }
}
