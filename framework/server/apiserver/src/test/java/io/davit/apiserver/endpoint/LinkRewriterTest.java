package io.davit.apiserver.endpoint;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LinkRewriterTest {

    /** {@code @} marks where the prefix belongs. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "<!DOCTYPE html><a href=\"@/a?b\">grüß</a><IMG alt='>' SRC = '@/i'/><form action=@/f>",
                "<a href=relative><a href=//example.com/><a href=/proxy/done><a title=' href=/x' data-src=/y>",
                "<script src=@/s>if (a<b) write('<a href=/x>')</SCRIPT><!-- <a href=/x> -->1 < 2 <a href=@/>",
                "<a href=\"/unfinished"
            })
    void rewritesAbsoluteLinksAcrossChunks(String page) {
        LinkRewriter links = new LinkRewriter("/proxy");
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (byte each : page.replace("@", "").getBytes(UTF_8)) {
            out.writeBytes(links.rewriteChunk(new byte[] {each}));
        }
        out.writeBytes(links.finish());

        assertThat(out.toString(UTF_8)).isEqualTo(page.replace("@", "/proxy"));
    }
}
