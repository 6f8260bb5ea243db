package io.davit.admission.report;

import io.davit.admission.check.CheckedManifest;
import io.davit.admission.check.Finding;
import java.io.StringWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;

/** Reports findings as JUnit XML, with a test suite per file and a test case per object. */
final class JunitReport {

    private JunitReport() {}

    static String render(List<CheckedManifest> checked) {
        Map<String, List<CheckedManifest>> files = checked.stream()
                .collect(
                        Collectors.groupingBy(each -> each.manifest().file(), LinkedHashMap::new, Collectors.toList()));
        StringWriter text = new StringWriter();
        try {
            XMLStreamWriter xml = XMLOutputFactory.newInstance().createXMLStreamWriter(text);
            xml.writeStartDocument("UTF-8", "1.0");
            xml.writeStartElement("testsuites");
            for (Map.Entry<String, List<CheckedManifest>> file : files.entrySet()) {
                writeSuite(xml, file.getKey(), file.getValue());
            }
            xml.writeEndElement();
            xml.writeEndDocument();
            xml.close();
        } catch (XMLStreamException e) {
            throw new IllegalStateException("cannot write the JUnit report", e);
        }
        return text + "\n";
    }

    private static void writeSuite(XMLStreamWriter xml, String file, List<CheckedManifest> objects)
            throws XMLStreamException {
        xml.writeStartElement("testsuite");
        writeAttribute(xml, "name", file);
        writeAttribute(xml, "tests", Integer.toString(objects.size()));
        writeAttribute(
                xml,
                "failures",
                Long.toString(
                        objects.stream().filter(CheckedManifest::isRejected).count()));
        writeAttribute(
                xml,
                "skipped",
                Long.toString(objects.stream().filter(JunitReport::isSkipped).count()));
        for (CheckedManifest each : objects) {
            xml.writeStartElement("testcase");
            writeAttribute(xml, "classname", file);
            String title = each.manifest().title();
            writeAttribute(
                    xml, "name", title.isEmpty() ? "line " + each.manifest().line() : title);
            if (isSkipped(each)) {
                xml.writeEmptyElement("skipped");
                writeAttribute(
                        xml,
                        "message",
                        each.findings().stream()
                                .filter(Finding::unchecked)
                                .map(Finding::message)
                                .collect(Collectors.joining("; ")));
            }
            for (Finding finding : each.findings()) {
                xml.writeStartElement(finding.rejected() ? "failure" : "system-out");
                if (finding.rejected()) {
                    writeAttribute(xml, "type", failureType(finding));
                    writeAttribute(xml, "message", finding.message());
                }
                xml.writeCharacters(sanitize(file + ":" + each.manifest().line() + ": " + finding.message()));
                xml.writeEndElement();
            }
            xml.writeEndElement();
        }
        xml.writeEndElement();
    }

    private static boolean isSkipped(CheckedManifest manifest) {
        return manifest.isUnchecked() && !manifest.isRejected();
    }

    private static String failureType(Finding finding) {
        if (finding.unchecked()) {
            return "unchecked";
        }
        return finding.policy().isEmpty() ? "invalid" : finding.policy();
    }

    private static void writeAttribute(XMLStreamWriter xml, String name, String value) throws XMLStreamException {
        xml.writeAttribute(name, sanitize(value));
    }

    /** Sanitizes a string, because XML cannot represent most control characters. */
    private static String sanitize(String text) {
        return text.codePoints()
                .map(each ->
                        each >= ' ' && each != 0xFFFE && each != 0xFFFF || each == '\n' || each == '\t' ? each : 0xFFFD)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
    }
}
