package com.example.flags;

import io.davit.rbac.Action;
import io.davit.rbac.Authorizer;
import io.davit.rbac.Decision;
import io.davit.rbac.Rights;
import io.davit.rbac.User;
import io.davit.starter.RbacAuthorizer;
import java.time.Clock;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.Set;
import org.springframework.stereotype.Component;

/** Denies changes to flags in the production namespace on Fridays. RBAC decides all other requests. */
@Component
class QuietFridays implements Authorizer {

    private static final Set<String> READING = Set.of("get", "list", "watch");

    private final RbacAuthorizer rbac;
    private final Clock clock;

    QuietFridays(RbacAuthorizer rbac, Clock clock) {
        this.rbac = rbac;
        this.clock = clock;
    }

    @Override
    public Decision decide(User user, Action action) {
        if (action instanceof Action.OnResource on
                && on.resource().equals("configmaps")
                && on.namespace().equals("production")
                && !READING.contains(on.verb())
                && LocalDate.now(clock).getDayOfWeek() == DayOfWeek.FRIDAY) {
            return new Decision.Deny("production is left alone on Fridays");
        }
        return rbac.decide(user, action);
    }

    @Override
    public Rights rights(User user, String namespace) {
        return rbac.rights(user, namespace);
    }
}
