package io.davit.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** Custom resources in the console's overview, navigation, tables and graphs. */
class ConsoleCustomResourcesInBrowserTest extends ConsoleBrowserTestBase {

    @Test
    void showsANewKindAndItsResourcesThatNeedAttention() {
        browser.navigateTo("overview?ns=shop");
        browser.awaitText(".quiet", "Nothing above reports a problem");

        installCrd("Database");
        browser.awaitText(".sidebar a", "Databases");
        apply(resource("Database", "fine", "status: {conditions: [{type: Ready, status: 'True'}]}"));
        apply(resource(
                "Database", "orders", "status: {conditions: [{type: Ready, status: 'False', message: disk is full}]}"));

        browser.awaitText(".simple tr", "Database ordersReady=False disk is full");
        browser.awaitText(".tile", "Databases21 not ready");
        browser.checkAccessibility("overview-custom");

        patch("/apis/example.com/v1/namespaces/shop/databases/orders", "{'status': null}");
        browser.awaitText(".quiet", "Nothing above reports a problem");
        assertThat(browser.innerText(".tile[href*=databases]")).doesNotContain("healthy");
        delete("/apis/example.com/v1/namespaces/shop/databases/orders");
        browser.awaitText(".tile", "Databases1all healthy");
    }

    @Test
    void colorsOnlyConditionsWhoseMeaningIsKnown() {
        installCrd("Queue");
        apply(resource("Queue", "mail", """
                status: {conditions: [{type: Ready, status: 'True'}, {type: Error, status: 'True'}, {type: Paused, status: 'False'},
                                      {type: Overloaded, status: 'True'}, {type: FailoverEnabled, status: 'True'}]}"""));
        browser.navigateTo("object/queues.example.com/shop/mail");
        browser.awaitText("[aria-label=Conditions] tr", "Overloaded");

        assertThat(texts("[aria-label=Conditions] .badge", "classList[1] ?? ''"))
                .containsExactly("good", "bad", "", "", "");
        browser.checkAccessibility("conditions");
        delete("/apis/example.com/v1/namespaces/shop/queues/mail");
    }

    @ParameterizedTest
    @CsvSource({"Disk, 900m 2 500Mi 1G 1Gi 20Gi 1Ti", "Timer, 45s 2m 2m30s 10m 1h"})
    void sortsQuantitiesAndDurationsByValue(String kind, String ascending) {
        installCrd(kind);
        List<String> sizes = List.of(ascending.split(" "));
        sizes.forEach(size -> apply(resource(kind, "n" + (9 - sizes.indexOf(size)), "spec: {size: '" + size + "'}")));
        browser.navigateTo("list/" + kind.toLowerCase(Locale.ROOT) + "s.example.com?ns=shop");

        browser.click(".table th button", "Size");

        browser.awaitText("[aria-sort=ascending]", "Size");
        assertThat(texts(".table td:nth-child(2)", "textContent")).isEqualTo(sizes);
    }

    @Test
    void showsANewDependentOfAnotherKind() {
        installCrd("Site");
        apply(resource("Site", "blog", "spec: {}"));
        String uid = get("/apis/example.com/v1/namespaces/shop/sites/blog")
                .at("/metadata/uid")
                .asString();
        browser.navigateTo("object/sites.example.com/shop/blog/graph");
        browser.awaitText(".quiet", "No owners or dependents");

        apply("""
                {apiVersion: v1, kind: Secret, metadata: {name: login, namespace: shop,
                 ownerReferences: [{apiVersion: example.com/v1, kind: Site, name: blog, uid: '%s'}]}}
                """.formatted(uid));

        browser.awaitText(".graph ul .node", "Secretlogin");
    }

    private static String resource(String kind, String name, String content) {
        return "{apiVersion: example.com/v1, kind: %s, metadata: {name: %s, namespace: shop}, %s}"
                .formatted(kind, name, content);
    }

    private static List<String> texts(String selector, String property) {
        return browser
                .executeScript(
                        "return [...document.querySelectorAll(arguments[0])].map(each => each." + property + ")",
                        selector)
                .values()
                .stream()
                .map(JsonNode::asString)
                .toList();
    }
}
