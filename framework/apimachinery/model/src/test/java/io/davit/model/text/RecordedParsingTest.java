package io.davit.model.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.model.json.Json;
import io.davit.model.name.Ip;
import io.davit.model.name.IpFault;
import io.davit.model.quantity.Quantity;
import io.davit.model.text.Timestamp.Form;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;

/** Compares each parser with its Go counterpart in Kubernetes, whose results are in {@code texts.tsv}. */
class RecordedParsingTest {

    private interface Parser {
        JsonNode parse(String text) throws UnreadableException;
    }

    @TestFactory
    List<DynamicTest> parsesLikeGo() throws IOException {
        try (InputStream file =
                Objects.requireNonNull(RecordedParsingTest.class.getResourceAsStream("/texts.tsv"), "texts.tsv")) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .map(line -> line.split("\t", -1))
                    .map(parts ->
                            DynamicTest.dynamicTest(parts[0] + " " + parts[1], () -> assertMatchesRecording(parts)))
                    .toList();
        }
    }

    private static void assertMatchesRecording(String[] parts) {
        String text = Json.parse(parts[1]).stringValue();
        String rest = String.join("\t", Arrays.asList(parts).subList(2, parts.length));
        assertThat(actualResult(parts, text)).isEqualTo(rest);
    }

    private static String actualResult(String[] parts, String text) {
        return switch (parts[0]) {
            case "time SECONDS" -> resultOf(text, each -> timeToJson(Timestamp.parse(each, Form.SECONDS)));
            case "time MICROS" -> resultOf(text, each -> timeToJson(Timestamp.parse(each, Form.MICROS)));
            case "time DATE" -> resultOf(text, each -> timeToJson(Timestamp.parse(each, Form.DATE)));
            case "date-time value" -> resultOf(text, each -> timeToJson(Timestamp.parseDateTime(each)));
            case "duration" ->
                resultOf(text, each -> numberToJson(Durations.parse(each).toNanos()));
            case "duration format" ->
                resultOf(text, each -> numberToJson(Durations.parseFreely(each).toNanos()));
            case "url" -> resultOf(text, each -> urlToJson(Url.parse(each)));
            case "url request" ->
                resultOf(text, each -> {
                    Url.parseRequest(each);
                    return Json.parse("true");
                });
            case "mail" -> (MailAddress.isOne(text) ? "=" : "!");
            case "ip" -> parseIpResult(text);
            case "quantity" -> wholeNumberToJson(Quantity.parse(text)).toString();
            case "quantity sum" -> {
                Quantity other = Quantity.parse(Json.parse(parts[2]).stringValue());
                ArrayNode all = wholeNumberToJson(Quantity.parse(text).plus(other));
                all.addAll(wholeNumberToJson(Quantity.parse(text).minus(other)));
                yield parts[2] + "\t" + all;
            }
            default -> throw new IllegalArgumentException(parts[0]);
        };
    }

    private static String resultOf(String text, Parser parser) {
        try {
            return "=\t" + parser.parse(text);
        } catch (UnreadableException e) {
            return "!\t" + Json.text(Json.parse(Json.quote(e.message())));
        }
    }

    private static JsonNode timeToJson(Timestamp time) {
        return Json.object()
                .stringNode(DateTimeFormatter.ISO_INSTANT.format(time.instant()).replaceAll("(\\.[0-9]*?)0+Z$", "$1Z"));
    }

    private static JsonNode numberToJson(long value) {
        return Json.object().numberNode(value);
    }

    private static JsonNode urlToJson(Url url) {
        return Json.array()
                .add(url.scheme())
                .add(url.user())
                .add(url.host())
                .add(url.hostname())
                .add(url.port())
                .add(url.escapedPath())
                .add(Objects.requireNonNullElse(url.query(), ""))
                .add(url.fragment())
                .add(url.text());
    }

    private static String parseIpResult(String text) {
        Ip ip = Ip.standard(text);
        return ip == null ? "!\t" + Json.quote(IpFault.of(text)) : "=\t" + Json.quote(ip.toString());
    }

    private static ArrayNode wholeNumberToJson(Quantity quantity) {
        OptionalLong number = quantity.wholeNumber();
        return Json.array().add(number.orElse(0)).add(number.isPresent());
    }
}
