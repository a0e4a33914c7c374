package com.gomomento.valkey.operator.harness.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.methods;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The walls of the house: who may know whom, and whose types may be seen from outside. */
@AnalyzeClasses(
        packages = "com.gomomento.valkey.operator",
        importOptions = {ImportOption.DoNotIncludeTests.class})
class BoundaryTest {

    private static final String BASE = "com.gomomento.valkey.operator.";
    private static final String PLAN = BASE + "core.plan";
    private static final List<String> FOREIGN =
            List.of("io.fabric8.", "glide.", "tools.jackson.", "ch.qos.logback.", "com.fasterxml.");

    @ArchTest
    static final ArchRule CORE_KNOWS_ONLY_JAVA = classes()
            .that()
            .resideInAPackage(BASE + "core..")
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage("java..", BASE + "core..");

    @ArchTest
    static final ArchRule CORE_STARTS_NO_THREAD_AND_READS_NO_CLOCK = noClasses()
            .that()
            .resideInAPackage(BASE + "core..")
            .should()
            .dependOnClassesThat(
                    new DescribedPredicate<JavaClass>("are threads, clocks, files, sockets or randomness") {
                        @Override
                        public boolean test(JavaClass type) {
                            return type.isEquivalentTo(Thread.class)
                                    || type.isEquivalentTo(java.time.Clock.class)
                                    || type.getName().startsWith("java.util.concurrent.")
                                    || type.getName().startsWith("java.util.Random")
                                    || type.getName().startsWith("java.util.random.")
                                    || type.getName().startsWith("java.io.")
                                    || type.getName().startsWith("java.net.")
                                    || type.getName().startsWith("java.nio.file.");
                        }
                    });

    @ArchTest
    static final ArchRule VALKEY_ADAPTER_KNOWS_NO_KUBERNETES = noClasses()
            .that()
            .resideInAPackage(BASE + "valkey..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(BASE + "kubernetes..", BASE + "app..", BASE + "logging..", "io.fabric8..");

    @ArchTest
    static final ArchRule KUBERNETES_ADAPTER_KNOWS_NO_VALKEY_CLIENT = noClasses()
            .that()
            .resideInAPackage(BASE + "kubernetes..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(BASE + "valkey..", BASE + "app..", BASE + "logging..", "glide..");

    @ArchTest
    static final ArchRule LOGGING_STANDS_ALONE = noClasses()
            .that()
            .resideInAPackage(BASE + "logging..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    BASE + "core..", BASE + "valkey..", BASE + "kubernetes..", BASE + "app..", "io.fabric8..");

    @ArchTest
    static final ArchRule OPERATOR_KNOWS_NEITHER_THE_MOVER_NOR_S3 = noClasses()
            .that()
            .resideOutsideOfPackage(BASE + "mover..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(BASE + "mover..", "software.amazon..");

    /** Its class path has the adapter's jar for the packages tls and protocol, but not GLIDE. */
    @ArchTest
    static final ArchRule MOVER_KNOWS_NO_KUBERNETES_AND_NO_GLIDE = noClasses()
            .that()
            .resideInAPackage(BASE + "mover..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(BASE + "valkey", BASE + "kubernetes..", BASE + "app..", "io.fabric8..", "glide..");

    /** The program that reads and prepares volumes runs with the jars of core and the mover alone. */
    @ArchTest
    static final ArchRule VOLUME_PROGRAM_KNOWS_NO_ADAPTER = noClasses()
            .that()
            .resideInAnyPackage(BASE + "mover.volume", BASE + "mover.rdb")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(BASE + "valkey..", BASE + "mover.wire");

    /** The mover loads these classes, and has no GLIDE. */
    @ArchTest
    static final ArchRule WHAT_THE_MOVER_SHARES_KNOWS_NO_GLIDE = noClasses()
            .that()
            .resideInAnyPackage(BASE + "valkey.tls", BASE + "valkey.protocol")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(BASE + "valkey", "glide..");

    /**
     * The packages of core that use each other. Each pair has a public type that names one of the other package, and public types can't
     * move. A pair may leave this list, but none may join it.
     */
    private static final Set<String> CYCLES = Set.of(
            "access observe",
            "access plan",
            "access port",
            "declare directive",
            "declare objects",
            "declare volume",
            "objects plan",
            "observe volume",
            "plan port");

    @ArchTest
    static void noFurtherPackagesOfCoreUseEachOther(JavaClasses all) {
        String core = BASE + "core.";
        Function<JavaClass, String> top =
                type -> type.getPackageName().substring(core.length()).replaceFirst("\\..*", "");
        Set<List<String>> uses = all.stream()
                .filter(type -> type.getPackageName().startsWith(core))
                .flatMap(type -> type.getDirectDependenciesFromSelf().stream()
                        .map(use -> use.getTargetClass().getBaseComponentType())
                        .filter(used -> used.getPackageName().startsWith(core))
                        .map(used -> List.of(top.apply(type), top.apply(used))))
                .collect(Collectors.toSet());

        assertThat(uses.stream()
                        .filter(use -> use.getFirst().compareTo(use.getLast()) < 0 && uses.contains(use.reversed()))
                        .map(use -> String.join(" ", use)))
                .containsExactlyInAnyOrderElementsOf(CYCLES);
    }

    /** From the ground up. Each room of the planner may use what stands before it; {@code ""} is the planner's API. */
    private static final List<String> FLOORS = List.of("note", "", "member", "server", "situation", "rule");

    /** The rooms that hold rules. They stand side by side on top of {@link #FLOORS}. */
    private static final List<String> RULE_ROOMS = List.of(
            "pods", "primaries", "peers", "slots", "resources", "config", "clients", "backup", "volumes", "status");

    @ArchTest
    static final ArchRule PLANNER_ROOMS_USE_ONLY_WHAT_IS_BELOW_THEM = classes()
            .that()
            .resideInAPackage(PLAN + "..")
            .and()
            .haveNameNotMatching(PLAN + "\\.(Planner|Rules)(\\$.*)?")
            .and()
            .doNotHaveSimpleName("NextLedger")
            .and()
            .doNotHaveSimpleName("BackupPlanner")
            .and()
            .doNotHaveSimpleName("StandbyPlanner")
            .and()
            .doNotHaveSimpleName("SpecInForce")
            .should(useOnlyLowerRooms());

    /** A declaration may be the written one, of which nothing may take effect while it is Invalid. */
    @ArchTest
    static final ArchRule RULES_READ_ONLY_THE_SPEC_IN_FORCE = noClasses()
            .that()
            .resideInAnyPackage(
                    RULE_ROOMS.stream().map(room -> PLAN + "." + room).toArray(String[]::new))
            .and()
            .doNotHaveSimpleName("StatusWithoutSpec")
            .should()
            .dependOnClassesThat()
            .haveNameMatching(".*\\.ClusterDeclaration")
            .because("rules read Situation.spec() and Situation.metadata()");

    @ArchTest
    static final ArchRule NOBODY_OUTSIDE_OF_THE_PLANNER_NAMES_ITS_ROOMS = noClasses()
            .that()
            .resideOutsideOfPackage(PLAN + "..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage(PLAN + ".*..");

    @ArchTest
    static final ArchRule LOOP_ROOMS_USE_ONLY_STEP = rooms(
            "core.reconcile",
            List.of("step"),
            List.of("access", "rescue", "adoption", "load", "standalone", "backup"),
            Set.of());

    @ArchTest
    static final ArchRule KUBERNETES_ROOMS_USE_ONLY_EARLIER_ONES = rooms(
            "kubernetes",
            List.of("resource", "http", "objects", "cache", "write", "watch"),
            List.of("v06"),
            Set.of("WakeListener", "WatchHealth", "KubernetesUnavailableException"));

    @ArchTest
    static final ArchRule VALKEY_ROOMS_USE_ONLY_EARLIER_ONES = rooms(
            "valkey", List.of("tls", "protocol", "wire", "read", "command", "access"), List.of("failover"), Set.of());

    /**
     * Only a package and its rooms name these rooms. A room uses itself, the floors below it, and the {@code shared} types of the package.
     *
     * @param floors from the ground up
     * @param top rooms that stand side by side on the last floor
     */
    private static ArchRule rooms(String house, List<String> floors, List<String> top, Set<String> shared) {
        String root = BASE + house;
        Function<JavaClass, String> room =
                type -> type.getPackageName().substring(root.length()).replace(".", "");
        Predicate<JavaClass> inside = type -> (type.getPackageName() + ".").startsWith(root + ".");
        BiPredicate<JavaClass, JavaClass> allowed = (user, used) -> {
            String to = room.apply(used);
            if (!inside.test(user)) {
                boolean mover = user.getPackageName().startsWith(BASE + "mover.");
                return to.isEmpty() || to.equals("resource") || (mover && (to.equals("tls") || to.equals("protocol")));
            }
            String from = room.apply(user);
            int floor = top.contains(from) ? floors.size() : floors.indexOf(from);
            return from.isEmpty()
                    || (floor >= 0
                            && (from.equals(to)
                                    || floors.subList(0, floor).contains(to)
                                    || shared.contains(used.getSimpleName())));
        };
        return classes()
                .should(new ArchCondition<>("use the rooms of " + house + " in the order " + floors + ", " + top) {
                    @Override
                    public void check(JavaClass type, ConditionEvents events) {
                        for (Dependency use : type.getDirectDependenciesFromSelf()) {
                            JavaClass target = use.getTargetClass().getBaseComponentType();
                            if (inside.test(target) && !allowed.test(type, target)) {
                                events.add(SimpleConditionEvent.violated(type, use.getDescription()));
                            }
                        }
                    }
                });
    }

    private static ArchCondition<JavaClass> useOnlyLowerRooms() {
        return new ArchCondition<>("use only the planner's rooms below their own") {
            @Override
            public void check(JavaClass type, ConditionEvents events) {
                String from = room(type);
                for (Dependency use : type.getDirectDependenciesFromSelf()) {
                    JavaClass target = use.getTargetClass();
                    if (target.getPackageName().startsWith(PLAN) && !mayUse(from, room(target))) {
                        events.add(SimpleConditionEvent.violated(type, use.getDescription()));
                    }
                }
            }
        };
    }

    private static boolean mayUse(String from, String to) {
        return from.equals(to) || (FLOORS.contains(to) && floor(to) < floor(from));
    }

    private static int floor(String room) {
        if (RULE_ROOMS.contains(room)) {
            return FLOORS.size();
        }
        int floor = FLOORS.indexOf(room);
        if (floor < 0) {
            throw new IllegalStateException("say in this test on which floor the package " + PLAN + "." + room + " is");
        }
        return floor;
    }

    private static String room(JavaClass type) {
        return type.getPackageName().substring(PLAN.length()).replace(".", "");
    }

    /** {@code Fabric8KubernetesPort.connect(Config, ...)} is the one door through which an embedder hands in its own client setup. */
    @ArchTest
    static final ArchRule NO_LIBRARY_TYPE_IN_A_PUBLIC_API = methods()
            .that()
            .arePublic()
            .and()
            .areDeclaredInClassesThat()
            .resideInAnyPackage(
                    BASE + "kubernetes", BASE + "kubernetes.resource", BASE + "valkey", BASE + "core..", BASE + "app..")
            .and()
            .areDeclaredInClassesThat()
            .arePublic()
            .should(showOnlyOwnTypes());

    private static ArchCondition<JavaMethod> showOnlyOwnTypes() {
        return new ArchCondition<>("show only the JDK's and own types") {
            @Override
            public void check(JavaMethod method, ConditionEvents events) {
                boolean door = method.getOwner().getSimpleName().equals("Fabric8KubernetesPort")
                        && method.getName().equals("connect");
                Stream.concat(method.getRawParameterTypes().stream(), Stream.of(method.getRawReturnType()))
                        .filter(type -> FOREIGN.stream().anyMatch(type.getName()::startsWith))
                        .filter(type -> !door && method.getModifiers().contains(JavaModifier.PUBLIC))
                        .forEach(type -> events.add(SimpleConditionEvent.violated(
                                method, method.getFullName() + " shows " + type.getName())));
            }
        };
    }
}
