package io.davit.builtin.networking;

import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.Rules;
import io.davit.model.name.Names;

/** Validates object references that consist of an API group, a kind and a name. */
final class ReferenceRules {

    private ReferenceRules() {}

    static void typed(Field reference, Rules rules) {
        if (reference.get("apiGroup").isPresent()) {
            rules.text(reference.get("apiGroup"), Names::dns1123Subdomain);
        }
        rules.neededText(reference.get("kind"), Names::pathSegment);
        rules.neededText(reference.get("name"), Names::pathSegment);
    }
}
