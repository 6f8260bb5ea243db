package io.davit.test;

import io.davit.generator.rbac.PermissionAdvice;
import io.davit.generator.rbac.PermissionAdvice.Caller;
import io.davit.generator.rbac.PermissionAdvice.Refused;
import io.davit.rbac.Action;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Formats denied requests, with one message per resource. */
final class DeniedRequests {

    /** Verbs that should be granted only for named objects, not for any role or signer. */
    private static final Set<String> OF_ONE_OBJECT = Set.of("bind", "escalate", "approve", "sign");

    private DeniedRequests() {}

    /**
     * @throws MissingPermissionsError if any request of these operators was denied since the last call
     */
    static void refuse(RunningOperators operators) {
        List<String> refusals = operators.refusals();
        if (!refusals.isEmpty()) {
            throw new MissingPermissionsError(refusals);
        }
    }

    /** The scope of one missing rule. */
    private record About(
            String group,
            String resource,
            String name,
            boolean elsewhere,
            @Nullable Caller by) {}

    /** Returns the resource name to which the rule should be restricted, or empty for all. */
    static String onlyFor(Action.OnResource action) {
        return OF_ONE_OBJECT.contains(action.verb()) ? action.name() : "";
    }

    /** @param watched the namespace that the operators watch */
    static List<String> describe(AccountRequests requests, Supplier<PermissionAdvice> remedy, String watched) {
        Map<About, List<String>> verbs = new LinkedHashMap<>();
        for (Action.OnResource each : requests.takeRefused()) {
            String resource =
                    each.subresource().isEmpty() ? each.resource() : each.resource() + "/" + each.subresource();
            boolean elsewhere = !each.namespace().equals(watched);
            About about = new About(each.group(), resource, onlyFor(each), elsewhere, requests.callerOf(each));
            List<String> known = verbs.computeIfAbsent(about, any -> new ArrayList<>());
            if (!known.contains(each.verb())) {
                known.add(each.verb());
            }
        }
        List<String> sentences = new ArrayList<>();
        verbs.forEach((about, its) -> sentences.add(remedy.get()
                .of(new Refused(its, about.group(), about.resource(), about.name(), about.elsewhere(), about.by()))));
        return sentences;
    }
}
