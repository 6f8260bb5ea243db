package io.davit.patch.managed;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

/** Scenarios in which several field managers write one object. */
class ApplyScenariosTest {

    private static final String STRING_SCHEMA = "{'type':'string'}";
    private static final String SCHEMA = "{'type':'object','properties':{"
            + "'a':" + STRING_SCHEMA + ",'b':" + STRING_SCHEMA + ",'n':{'type':'integer'},"
            + "'map':{'type':'object','additionalProperties':" + STRING_SCHEMA + "},"
            + "'whole':{'type':'object','x-kubernetes-map-type':'atomic','additionalProperties':" + STRING_SCHEMA + "},"
            + "'list':{'type':'array','items':" + STRING_SCHEMA + "},"
            + "'set':{'type':'array','x-kubernetes-list-type':'set','items':" + STRING_SCHEMA + "},"
            + "'ports':{'type':'array','x-kubernetes-list-type':'map','x-kubernetes-list-map-keys':['port','protocol'],"
            + "'items':{'type':'object','properties':{'port':{'type':'integer'},'protocol':{'type':'string','default':'TCP'},"
            + "'name':" + STRING_SCHEMA + "}}},"
            + "'free':{'type':'object','x-kubernetes-preserve-unknown-fields':true},"
            + "'any':{'x-kubernetes-preserve-unknown-fields':true}}}";

    private final ApplyScenario scenario = ApplyScenario.of(SCHEMA);

    @Test
    void theApplierOwnsTheAppliedFields() {
        scenario.applyAs("one", "{'a':'1','map':{'x':'1'},'set':['p'],'ports':[{'port':80}]}")
                .assertSpec("{'a':'1','map':{'x':'1'},'set':['p'],'ports':[{'port':80}]}")
                .assertOwners(
                        "one Apply: a map.x ports[port=80,protocol=\"TCP\"] ports[port=80,protocol=\"TCP\"].port set[=\"p\"]");
    }

    @Test
    void sharesOwnershipOfEqualValuesAndConflictsOtherwise() {
        scenario.applyAs("one", "{'a':'1','b':'1'}")
                .applyAs("two", "{'a':'1'}")
                .assertOwners("one Apply: a b", "two Apply: a");

        assertThat(scenario.applyExpectingError("two", "{'a':'2'}"))
                .isEqualTo("Apply failed with 1 conflict: conflict with \"one\": .spec.a");
        assertThat(scenario.applyExpectingError("three", "{'a':'2','b':'2'}"))
                .isEqualTo("Apply failed with 3 conflicts: conflicts with \"one\":\n- .spec.a\n- .spec.b\n"
                        + "conflicts with \"two\":\n- .spec.a");
        scenario.assertSpec("{'a':'1','b':'1'}").assertOwners("one Apply: a b", "two Apply: a");
    }

    @Test
    void forceTransfersOwnership() {
        scenario.applyAs("one", "{'a':'1','b':'1'}")
                .forceApplyAs("two", "{'a':'2'}")
                .assertSpec("{'a':'2','b':'1'}")
                .assertOwners("one Apply: b", "two Apply: a")
                .forceApplyAs("two", "{'a':'2','b':'2'}")
                .assertOwners("two Apply: a b");
    }

    @Test
    void prunesOmittedFieldsUnlessAnotherManagerOwnsThem() {
        scenario.applyAs("one", "{'a':'1','b':'1','map':{'x':'1','y':'1'},'set':['p','q']}")
                .applyAs("two", "{'b':'1','map':{'y':'1'},'set':['q','r']}")
                .applyAs("one", "{}")
                .assertSpec("{'b':'1','map':{'y':'1'},'set':['q','r']}")
                .assertOwners("one Apply: .spec", "two Apply: b map.y set[=\"q\"] set[=\"r\"]")
                .applyAs("two", "{}")
                .assertOwners("one Apply: .spec", "two Apply: .spec");
        assertThat(scenario.object().path("spec").isEmpty()).isTrue();
    }

    @Test
    void keepsMapKeysAddedByAnUpdater() {
        scenario.applyAs("one", "{'map':{'x':'1'},'ports':[{'port':80}]}")
                .updateAs("up", "{'map':{'x':'1','y':'2'},'ports':[{'port':80,'name':'n'},{'port':81}]}")
                .assertOwners(
                        "one Apply: map.x ports[port=80,protocol=\"TCP\"] ports[port=80,protocol=\"TCP\"].port",
                        "up Update: map.y ports[port=81,protocol=\"TCP\"] ports[port=80,protocol=\"TCP\"].name"
                                + " ports[port=81,protocol=\"TCP\"].port")
                .applyAs("one", "{}")
                // An element is removed when its applier omits it, even if another manager has updated it.
                .assertSpec("{'map':{'y':'2'},'ports':[{'port':81}]}");
    }

    @Test
    void anUpdateTakesOwnershipOfChangedFields() {
        scenario.applyAs("one", "{'a':'1','b':'1','set':['p','q']}")
                .updateAs("up", "{'a':'2','b':'1','set':['p']}")
                .assertOwners("one Apply: b set[=\"p\"]", "up Update: a");
        assertThat(scenario.applyExpectingError("one", "{'a':'1'}"))
                .isEqualTo("Apply failed with 1 conflict: conflict with \"up\" using v1: .spec.a");
    }

    @Test
    void atomicValuesAreOwnedAsAUnit() {
        scenario.applyAs("one", "{'whole':{'x':'1'},'list':['p']}").assertOwners("one Apply: list whole");
        assertThat(scenario.applyExpectingError("two", "{'whole':{'y':'1'},'list':['p','q']}"))
                .contains("- .spec.list\n- .spec.whole");
        scenario.forceApplyAs("two", "{'whole':{'y':'1'},'list':['q']}").assertSpec("{'whole':{'y':'1'},'list':['q']}");
    }

    @Test
    void tracksOwnershipPerKeyedListItem() {
        scenario.applyAs("one", "{'ports':[{'port':80,'name':'web'},{'port':53,'protocol':'UDP'}]}")
                .applyAs("two", "{'ports':[{'port':443},{'port':80}]}")
                .assertSpec("{'ports':[{'port':443},{'port':80,'name':'web'},{'port':53,'protocol':'UDP'}]}")
                .applyAs("one", "{'ports':[]}")
                .assertSpec("{'ports':[{'port':443},{'port':80}]}");
    }

    @Test
    void sharedItemsFollowTheAppliedOrder() {
        scenario.applyAs("one", "{'set':['a','b','c','d']}")
                .applyAs("two", "{'set':['d','x','b','y']}")
                .assertSpec("{'set':['a','c','d','x','b','y']}");
    }

    @Test
    void rejectsDuplicateItemsInAnApplyButNotInTheLiveObject() {
        assertThat(scenario.applyExpectingError("one", "{'set':['a','a']}"))
                .endsWith(".spec.set: duplicate entries for key [=\"a\"]");

        scenario.updateAs("up", "{'set':['a','a','b'],'ports':[{'port':80},{'port':80,'name':'n'}]}")
                .assertOwners("up Update: .spec ports set ports[port=80,protocol=\"TCP\"] set[=\"a\"] set[=\"b\"]")
                .applyAs("one", "{'set':['b','c']}")
                .assertSpec("{'set':['a','a','b','c'],'ports':[{'port':80},{'port':80,'name':'n'}]}")
                .forceApplyAs("one", "{'set':['a']}")
                .assertSpec("{'set':['a','b'],'ports':[{'port':80},{'port':80,'name':'n'}]}");
    }

    @Test
    void rejectsApplyWithUnknownFieldsOrWrongTypes() {
        assertThat(scenario.applyExpectingError("one", "{'unknown':'x'}"))
                .isEqualTo("failed to create typed patch object (/thing; /v1, Kind=Thing): .spec.unknown: field not"
                        + " declared in schema");
        assertThat(scenario.applyExpectingError(
                        "one", "{'n':'x','map':{'k':1},'ports':[{'port':80,'extra':1}],'list':{}}"))
                .contains(
                        ".spec.n: expected numeric",
                        ".spec.map.k: expected string, got &value.valueUnstructured{Value:1}",
                        ".spec.list: expected list")
                .contains(".spec.ports[port=80,protocol=\"TCP\"].extra: field not declared in schema");
        assertThat(scenario.applyExpectingError("one", "{'ports':[{'protocol':1}]}"))
                .contains("protocol: expected string");
        assertThat(scenario.applyExpectingError("one", "{'ports':[null]}")).contains("may not have a null element");
        assertThat(scenario.applyExpectingError("one", "{'set':[{}]}")).contains("has an element that's a map type");
        assertThat(scenario.object()).isEmpty();
    }

    @Test
    void schemalessMapsAreGranularAndListsAtomic() {
        scenario.applyAs("one", "{'free':{'a':{'b':[1]},'e':{}},'any':{'x':1}}")
                .assertOwners("one Apply: any.x free.a free.e free.a.b")
                .applyAs("two", "{'free':{'a':{'c':null}}}")
                .assertSpec("{'free':{'a':{'b':[1],'c':null},'e':{}},'any':{'x':1}}")
                .forceApplyAs("two", "{'any':'text'}")
                .assertSpec("{'free':{'a':{'b':[1]},'e':{}},'any':'text'}")
                .assertOwners("one Apply: free.a free.e free.a.b", "two Apply: any");
    }

    @Test
    void applyingEmptyOrNullMapOwnsFieldAndKeepsEntries() {
        scenario.applyAs("one", "{'map':{'x':'1'}}")
                .applyAs("two", "{'map':{}}")
                .applyAs("three", "{'map':null}")
                .assertSpec("{'map':{'x':'1'}}")
                .assertOwners("one Apply: map.x", "two Apply: map", "three Apply: map");
    }

    @Test
    void anIdenticalApplyIsANoOp() {
        scenario.applyAs("one", "{'a':'1','set':['p']}");
        var before = scenario.object().deepCopy();

        scenario.applyAs("one", "{'set':['p'],'a':'1'}");

        assertThat(scenario.object()).isEqualTo(before);
    }

    @Test
    void aManagerThatOnlySharesFieldsHasNoTimestamp() {
        scenario.applyAs("one", "{'a':'1'}").applyAs("two", "{'a':'1'}");
        assertThat(scenario.describeManagers()).containsExactly("two Apply v1 -: a", "one Apply v1 01: a");

        scenario.forceApplyAs("two", "{'a':'2'}").applyAs("one", "{'a':'2','b':'1'}");
        assertThat(scenario.describeManagers()).containsExactly("two Apply v1 03: a", "one Apply v1 04: a b");
    }

    @Test
    void updatesAreUntrackedUntilTheFirstApply() {
        scenario.updateAs("up", "{'a':'1','b':'1'}")
                .assertOwners("up Update: .spec a b")
                .setManagedFieldsAs("up", "[{}]")
                .assertOwners()
                .updateAs("up", "{'a':'2','b':'1'}")
                .assertOwners();
        assertThat(scenario.applyExpectingError("one", "{'a':'3'}"))
                .isEqualTo("Apply failed with 1 conflict: conflict with \"before-first-apply\" using v1: .spec.a");
        scenario.applyAs("one", "{'a':'2'}").assertOwners("before-first-apply Update: .spec a b", "one Apply: a");
    }

    @Test
    void acceptsEditedManagedFieldsAndIgnoresMalformedOnes() {
        scenario.applyAs("one", "{'a':'1','b':'1'}")
                .setManagedFieldsAs(
                        "up",
                        "[{'manager':'two','operation':'Apply','apiVersion':'v1','fieldsType':'FieldsV1','fieldsV1':{'f:spec':{'f:a':{}}}}]")
                .assertOwners("two Apply: a")
                .setManagedFieldsAs(
                        "up",
                        "[{'manager':'three','operation':'Steal','apiVersion':'v1','fieldsType':'FieldsV1','fieldsV1':{}}]")
                .assertOwners("two Apply: a")
                .setManagedFieldsAs(
                        "up",
                        "[{'manager':'three','operation':'Apply','apiVersion':'v9','fieldsType':'FieldsV1','fieldsV1':{'f:spec':{}}}]")
                .assertOwners();
    }

    @Test
    void onlyUpdatersAreTrackedPerApiVersion() {
        ApplyScenario versions = ApplyScenario.of(
                Map.of(
                        "v1",
                        SCHEMA,
                        "v2",
                        SCHEMA.replace(
                                "'set':{'type':'array','x-kubernetes-list-type':'set'", "'set':{'type':'array'")),
                "v1");
        versions.apply("one", "v2", "{'a':'1','b':'1','set':['p']}", false);
        assertThat(versions.describeManagers()).containsExactly("one Apply v2 01: a b set");
        assertThat(versions.applyExpectingError("two", "{'set':['q']}"))
                .isEqualTo("Apply failed with 1 conflict: conflict with \"one\": .spec.set");

        versions.apply("one", "v1", "{'a':'1','set':['p']}", false)
                .assertSpec("{'a':'1','set':['p']}")
                .assertOwners("one Apply: a set[=\"p\"]")
                .update("up", "v1", "{'a':'1','b':'1','set':['p']}")
                .update("up", "v2", "{'a':'1','b':'1','n':1,'set':['p']}");
        assertThat(versions.describeManagers())
                .containsExactly("one Apply v1 03: a set[=\"p\"]", "up Update v1 04: b", "up Update v2 05: n");
    }

    @Test
    void dropsManagersOfRemovedVersions() {
        ApplyScenario versions = ApplyScenario.of(Map.of("v1", SCHEMA, "v2", SCHEMA), "v1");
        versions.apply("one", "v2", "{'a':'1','b':'1'}", false);

        versions.withSchema(SCHEMA)
                .applyAs("two", "{'a':'2'}")
                .assertSpec("{'a':'2','b':'1'}")
                .assertOwners("two Apply: a");
    }

    @Test
    void migratesOwnershipFromGranularToAtomic() {
        scenario.applyAs("one", "{'map':{'x':'1'},'set':['p']}").applyAs("two", "{'map':{'y':'1'}}");
        ApplyScenario changed =
                scenario.withSchema(SCHEMA.replace("'map':{", "'map':{'x-kubernetes-map-type':'atomic',")
                        .replace("'x-kubernetes-list-type':'set'", "'x-kubernetes-list-type':'atomic'"));

        changed.applyAs("two", "{'map':{'x':'1','y':'1'},'a':'1'}")
                .assertOwners("one Apply: map set", "two Apply: a map");
    }

    @Test
    void migratesOwnershipFromAtomicToGranular() {
        scenario.applyAs("one", "{'whole':{'x':'1'}}");
        ApplyScenario changed = scenario.withSchema(SCHEMA.replace("'x-kubernetes-map-type':'atomic',", ""));

        changed.applyAs("two", "{'whole':{'x':'2'}}")
                .assertSpec("{'whole':{'x':'2'}}")
                .assertOwners("one Apply: whole", "two Apply: whole.x");
    }

    @Test
    void mergesTheOldestUpdateEntries() {
        StringBuilder map = new StringBuilder("{'map':{");
        for (int i = 0; i < 13; i++) {
            map.append(i == 0 ? "" : ",").append("'k").append((char) ('a' + i)).append("':'1'");
            scenario.updateAs("up" + (char) ('a' + i), map + "}}");
        }
        assertThat(scenario.describeManagers())
                .hasSize(10)
                .anyMatch(m -> m.equals("ancient-changes Update v1 04: .spec map map.ka map.kb map.kc map.kd"));
    }
}
