package com.gomomento.valkey.operator.kubernetes.resource;

import com.gomomento.valkey.operator.core.declare.AppliedConfig;
import com.gomomento.valkey.operator.core.declare.Authentication;
import com.gomomento.valkey.operator.core.declare.Selector;
import com.gomomento.valkey.operator.core.declare.UserDeclaration.KeyAccess;
import com.gomomento.valkey.operator.core.model.Addresses;
import com.gomomento.valkey.operator.core.model.Check;
import com.gomomento.valkey.operator.core.model.ClusterMode;
import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.model.CpuLimit;
import com.gomomento.valkey.operator.core.model.Lifecycle;
import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.model.ServiceOptions;
import com.gomomento.valkey.operator.core.model.Tls;
import com.gomomento.valkey.operator.core.model.ZoneSpread;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** The words that custom resources use for the core's enums. The CRD schemas list the same words. */
final class Words {

    static final SortedMap<String, ClusterState> STATES = words(ClusterState.values(), ClusterState::word);
    static final SortedMap<String, Lifecycle> LIFECYCLES = words(Lifecycle.values(), Lifecycle::word);
    static final SortedMap<String, Addresses> ADDRESSES = words(Addresses.values(), Addresses::word);
    static final SortedMap<String, ClusterMode> MODES = words(ClusterMode.values(), ClusterMode::word);
    static final SortedMap<String, ServiceOptions.Type> SERVICE_TYPES =
            words(ServiceOptions.Type.values(), ServiceOptions.Type::word);
    static final SortedMap<String, AppliedConfig.Phase> PHASES =
            words(AppliedConfig.Phase.values(), AppliedConfig.Phase::word);

    static final SortedMap<String, Role> ROLES = words(Role.values(), Role::word);
    static final SortedMap<String, KeyAccess> KEY_ACCESS = words(KeyAccess.values(), KeyAccess::word);
    static final SortedMap<String, Tls.ClientAuth> CLIENT_AUTH = words(Tls.ClientAuth.values(), Tls.ClientAuth::word);

    static final SortedMap<String, ZoneSpread> ZONE_SPREAD = words(ZoneSpread.values(), ZoneSpread::word);
    static final SortedMap<String, CpuLimit> CPU_LIMITS = words(CpuLimit.values(), CpuLimit::word);

    static final SortedMap<String, Authentication> AUTHENTICATION =
            words(Authentication.values(), Authentication::word);

    /** The words for an object that the operator keeps (true) or does not create (false). */
    static final SortedMap<String, Boolean> MANAGED = Check.sortedCopy(Map.of("Managed", true, "None", false));

    /** The words for an ACL rule that allows (true) or denies (false). */
    static final SortedMap<String, Boolean> RULE_ACCESS = Check.sortedCopy(Map.of("allow", true, "deny", false));

    /** The words for a condition's status. This operator never writes Kubernetes' third word, Unknown. */
    static final SortedMap<String, Boolean> CONDITION_STATUS = Check.sortedCopy(Map.of("True", true, "False", false));

    static final SortedMap<String, Selector.Operator> SELECTOR_OPERATORS = Check.sortedCopy(Map.of(
            "In", Selector.Operator.IN,
            "NotIn", Selector.Operator.NOT_IN,
            "Exists", Selector.Operator.EXISTS,
            "DoesNotExist", Selector.Operator.DOES_NOT_EXIST));

    private Words() {}

    private static <E> SortedMap<String, E> words(E[] values, Function<E, String> word) {
        TreeMap<String, E> words = new TreeMap<>();
        for (E value : values) {
            words.put(word.apply(value), value);
        }
        return Check.sortedCopy(words);
    }
}
