package com.gomomento.valkey.operator.core.plan.situation;

import static com.gomomento.valkey.operator.core.plan.situation.WaitsUntil.waitsUntil;

import com.gomomento.valkey.operator.core.directive.ModuleLine;
import com.gomomento.valkey.operator.core.model.ServerVersion;
import com.gomomento.valkey.operator.core.observe.LoadedModules;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.server.ModuleDrops;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.stream.Stream;

/**
 * Tells whether a member can stand in for a primary that has other modules.
 *
 * <p>A replica without a module ends if a full sync has data of that module, in a key or outside of keys. But it skips the module's
 * commands in silence, unless it is strict: then it ends at the first one. So a strict replica that is in sync and has skipped nothing
 * proves that its shard has no data of the module. That holds up to the last write before a failover, which it has to apply first.
 *
 * <p>In a downgrade, the same goes for the commands that the older release lacks.
 */
public final class ModuleFit {

    /** The value of {@link ServerConfig#ON_FAILED_COMMAND} that makes a replica strict. */
    public static final String STRICT = "panic-on-replicas";

    private ModuleFit() {}

    /** Returns the modules that {@code other} reports and {@code member} does not; none unless both report theirs. */
    public static SortedSet<String> lacking(Member member, Member other) {
        Optional<LoadedModules> own = loaded(member);
        Optional<LoadedModules> others = loaded(other);
        if (own.isEmpty()
                || others.isEmpty()
                || own.get().names().containsAll(others.get().names())) {
            return Collections.emptySortedSet();
        }
        SortedSet<String> lacking = others.get().added();
        lacking.removeAll(own.get().names());
        return lacking;
    }

    /** Returns a module that a member's pod lists and its server does not report. */
    public static Optional<String> unloaded(Member member) {
        return loaded(member)
                .flatMap(own -> ModuleLine.names(noted(member)).stream()
                        .filter(name -> !own.names().contains(name))
                        .findFirst());
    }

    /** Returns a module of the primary that a member lacks although the user has not given it up. */
    public static Optional<String> stillNeeded(Member member, Member owner, Situation situation) {
        return lacking(member, owner).stream()
                .filter(name ->
                        !ModuleDrops.allowed(situation.metadata().declaration()).contains(name))
                .findFirst();
    }

    /** True if a member lacks a module of {@code other}, or runs the earlier minor version to which the spec goes back. */
    public static boolean mayLackCommands(Member member, Member other, Situation situation) {
        return !lacking(member, other).isEmpty()
                || (loaded(member).isPresent() && isAhead(other, situation) && !isAhead(member, situation));
    }

    private static boolean isAhead(Member member, Situation situation) {
        ServerVersion wanted = situation.spec().server().version();
        return member.version()
                .filter(runs -> runs.major() == wanted.major() && runs.minor() > wanted.minor())
                .isPresent();
    }

    /** True if a member may lack commands of its primary, and has skipped some. */
    public static boolean hasSkipped(Member member, Member owner, Situation situation) {
        return loaded(member).filter(own -> own.failedCommands() > 0).isPresent()
                && mayLackCommands(member, owner, situation);
    }

    /** Returns what a member lacks to take the place of its primary or of another replica. */
    public static Optional<WaitsUntil> obstacle(LiveMember member, Member owner, Situation situation) {
        if (hasSkipped(member, owner, situation)) {
            return waitsUntil(member.name() + " has all data of " + owner.name());
        }
        // Any whole copy is better than none.
        if (owner.outlivesPod()) {
            return Optional.empty();
        }
        Optional<String> module = stillToLoad(member, owner, situation).or(() -> stillNeeded(member, owner, situation));
        if (module.isPresent()) {
            return waitsUntil(member.name() + " has the module " + module.get());
        }
        return !mayLackCommands(member, owner, situation) || isStrict(member)
                ? Optional.empty()
                : waitsUntil(member.name() + " runs with " + ServerConfig.ON_FAILED_COMMAND + " " + STRICT);
    }

    private static Optional<String> stillToLoad(Member member, Member owner, Situation situation) {
        Optional<String> module = unloaded(member);
        if (module.isEmpty() || noted(member).equals(noted(owner))) {
            return Optional.empty();
        }
        // Once the user has corrected the list, the member will never get that module, and is judged by what it has.
        boolean isListed =
                noted(member).equals(ModuleLine.in(situation.spec().server().directives()));
        return isListed ? module : Optional.empty();
    }

    /** True if a live member ends at the first command of its primary that fails. */
    public static boolean isStrict(LiveMember member) {
        return member.report()
                .directives()
                .getOrDefault(ServerConfig.ON_FAILED_COMMAND, "")
                .startsWith("panic");
    }

    /** Returns a module that a shard's primary has, and that pods of the spec are known to lack. */
    public static Optional<String> dropped(Shard shard, Situation situation) {
        return shard.owner()
                .filter(owner -> !noted(owner).isEmpty() && !situation.inputs().isUpToDate(owner))
                .flatMap(owner -> Stream.concat(
                                ModuleDrops.dropped(
                                        noted(owner),
                                        loaded(owner),
                                        ModuleLine.in(situation.spec().server().directives()))
                                        .stream(),
                                shard.live().stream()
                                        .filter(situation.inputs()::isUpToDate)
                                        .flatMap(member -> lacking(member, owner).stream()))
                        .findFirst());
    }

    /** Returns the modules that a live member reports, if it does. */
    public static Optional<LoadedModules> loaded(Member member) {
        return member.answer().flatMap(ModuleDrops::loaded);
    }

    /** Returns the lines that a member's server was started with. */
    public static List<ModuleLine> noted(Member member) {
        return member.pod().map(ServerConfig::modules).orElse(List.of());
    }
}
