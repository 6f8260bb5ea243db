package org.example.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.test.Violations;
import org.junit.jupiter.api.Test;

class WebPageTest {

    @Test
    void hasAtMostFiveCopies() {
        WebPage page = new WebPage();
        page.setSpec(new WebPage.Spec("Ahoy", 5));
        assertThat(Violations.of(page)).isEmpty();

        page.setSpec(new WebPage.Spec("Ahoy", 6));
        assertThat(Violations.of(page)).singleElement().asString().contains("spec.copies");
    }
}
