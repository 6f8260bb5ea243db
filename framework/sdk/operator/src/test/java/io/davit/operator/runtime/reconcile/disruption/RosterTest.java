package io.davit.operator.runtime.reconcile.disruption;

import static io.davit.operator.runtime.reconcile.TestObjects.object;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.runtime.Item;
import io.davit.operator.runtime.reconcile.disruption.Roster.Request;
import io.fabric8.kubernetes.api.model.Pod;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RosterTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # members, of which the first is missing | created at once
        new, new                                 | true
        new, other-group                         | true
        new, ready                               | false
        missing, ready                           | true
        missing removing, ready                  | true
        missing removed, ready                   | false
        missing replaced, ready                  | false
        """)
    void onlyARepairAndTheFirstMembersAreCreatedAtOnce(String description, boolean expected) {
        TestMembers members = TestMembers.of(description);

        assertThat(members.roster().permitsCreation(members.get(0).id())).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # members                   | the resource | the group
        joining, deferred, down     | false        | false
        ready, last                 | true         | true
        ready, removing             | true         | true
        ready, replaced             | true         | true
        ready, other-group last     | true         | false
        ready, other-group removing | true         | false
        """)
    void isDisruptedUntilARestartOrARemovalHasEnded(String description, boolean resource, boolean group) {
        Roster roster = TestMembers.of(description).roster();

        assertThat(roster.isDisrupted()).isEqualTo(resource);
        assertThat(roster.isDisrupted(TestMembers.GROUP)).isEqualTo(group);
    }

    @Test
    void findsJoiningMembersByGroup() {
        Roster roster = TestMembers.of("ready, other-group joining").roster();

        assertThat(roster.hasJoiningMember(TestMembers.GROUP)).isFalse();
        assertThat(roster.hasJoiningMember(TestMembers.OTHER_GROUP)).isTrue();
    }

    @Test
    void requestIsConsumedOnlyByTheMemberThatItNames() {
        TestMembers members = TestMembers.of("restart bypass, ready");

        assertThat(members.roster().consume(Request.RESTART, members.get(1))).isEqualTo(members.roster());
        assertThat(members.roster().consume(Request.RESTART, members.get(0)).requests())
                .containsOnlyKeys(Request.BYPASS);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        davit.io/restart: ' main-1 '          | true
        davit.io/replace: main-1@2027-01-05   | true
        davit.io/restart: main-11             | false
        davit.io/bypass-guard: main-1         | false
        davit.io/restart: main-1, items/member-state: '{"requests": {"davit.io/restart": {"handled": ["main-1"]}}}' | false
        """)
    void annotationNamesOneMember(String annotations, boolean expected) {
        Item resource = object(Item.class, "main", "metadata: {annotations: {" + annotations + "}}");

        assertThat(RosterAnnotation.isDisruptionRequested("items", resource, object(Pod.class, "main-1")))
                .isEqualTo(expected);
    }
}
