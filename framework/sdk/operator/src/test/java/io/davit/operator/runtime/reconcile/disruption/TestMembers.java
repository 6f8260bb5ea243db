package io.davit.operator.runtime.reconcile.disruption;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.cache.Key;
import io.davit.operator.runtime.reconcile.disruption.Member.Health;
import io.davit.operator.runtime.reconcile.disruption.Member.Trait;
import io.davit.operator.runtime.reconcile.disruption.Roster.Entry;
import io.davit.operator.runtime.reconcile.disruption.Roster.Phase;
import io.davit.operator.runtime.reconcile.disruption.Roster.Request;
import io.davit.operator.runtime.reconcile.step.Permit;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The members of a table test, and their roster. */
record TestMembers(List<Member> list, Roster roster) {

    static final String GROUP = "StatefulSet/";
    static final String OTHER_GROUP = "Deployment/";

    /** The revision with which all members of {@link #GROUP} were last ready. */
    static final String SETTLED = "v1";

    static final Instant DISRUPTED_AT = Instant.parse("2026-01-01T12:00:00Z");

    /**
     * Creates the members {@code a-0}, {@code a-1} and so on from a list such as {@code ready, down outdated}. A member is
     * ready, active, desired, provisioned and replaceable, unless its words say otherwise. These are the lower-case names
     * of a health, a phase, a trait or a request, and the following:
     *
     * <ul>
     *   <li>{@code undesired}, {@code unprovisioned}, {@code irreplaceable}: it lacks that trait
     *   <li>{@code unlisted}: it is not in the roster. A {@code new} one is also missing and unprovisioned.
     *   <li>{@code guess}, {@code unknown}: the result of its method
     *   <li>{@code last}, {@code last-repair}: it was disrupted last, while it was ready or down
     *   <li>{@code proven}: that disruption gave it {@link #SETTLED}, with which a member was ready
     *   <li>{@code ending}: its incarnation must end
     *   <li>{@code new-volume}: its PVC was created again
     *   <li>{@code other-group}: it belongs to another method
     * </ul>
     */
    static TestMembers of(String description) {
        List<Member> members = new ArrayList<>();
        Roster roster = Roster.EMPTY.withSettled(Map.of(GROUP, SETTLED));
        Map<Request, String> requests = new EnumMap<>(Request.class);
        for (String text : description.split(", ", -1)) {
            Set<String> words = new HashSet<>(List.of(text.split(" ", -1)));
            if (words.remove("new")) {
                words.addAll(List.of("missing", "unlisted", "unprovisioned"));
            }
            Member member = member("a-" + members.size(), words);
            members.add(member);
            Phase phase = take(Phase.values(), words).findFirst().orElse(Phase.ACTIVE);
            Entry entry = new Entry(phase, List.of(), words.remove("ending") ? "uid" : "", storage("first"));
            roster = words.remove("unlisted") ? roster : roster.with(member, entry);
            take(Request.values(), words)
                    .forEach(request -> requests.put(request, member.id().name()));
            String proven = words.remove("proven") ? SETTLED : null;
            if (words.remove("last")) {
                roster = roster.withLast(new Roster.LastDisruption(member.id(), DISRUPTED_AT, false, proven));
            } else if (words.remove("last-repair")) {
                roster = roster.withLast(new Roster.LastDisruption(member.id(), null, false, proven));
            }
            assertThat(words).as("unknown words").isEmpty();
        }
        return new TestMembers(members, roster.withRequests(requests));
    }

    Member get(int ordinal) {
        return list.get(ordinal);
    }

    private static Member member(String name, Set<String> words) {
        Set<Trait> traits = EnumSet.noneOf(Trait.class);
        take(Trait.values(), words).forEach(traits::add);
        Trait.DESIRED.addIf(!words.remove("undesired"), traits);
        Trait.PROVISIONED.addIf(!words.remove("unprovisioned"), traits);
        Trait.REPLACEABLE.addIf(!words.remove("irreplaceable"), traits);
        return new Member(
                new Member.Id(words.remove("other-group") ? OTHER_GROUP : GROUP, new Key("shop", name)),
                take(Health.values(), words).findFirst().orElse(Health.READY),
                words.remove("guess") ? Permit.UPDATE : words.remove("unknown") ? Permit.NOTHING : Permit.DELETE,
                traits,
                "uid",
                storage(words.remove("new-volume") ? "second" : "first"));
    }

    private static Storage storage(String uid) {
        return new Storage(Map.of("data", uid));
    }

    private static <E extends Enum<E>> Stream<E> take(E[] constants, Set<String> words) {
        return Stream.of(constants).filter(each -> words.remove(each.name().toLowerCase(Locale.ROOT)));
    }
}
