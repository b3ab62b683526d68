package io.distric.dsl.read.dmn;

import io.distric.dsl.source.DiagnosticCode;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.xml.stream.Location;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/**
 * An element of a DMN file. Elements of other namespaces are left out. Their attributes have keys
 * such as {@link #INPUT_VARIABLE}, and declared namespaces begin with {@code xmlns}.
 *
 * @param line the line on which its start tag ends
 */
record XmlElement(
    String name, Map<String, String> attributes, List<XmlElement> children, String text, int line) {
  static final String INPUT_VARIABLE = "{http://camunda.org/schema/1.0/dmn}inputVariable";
  static final String EXECUTION_PLATFORM =
      "{http://camunda.org/schema/modeler/1.0}executionPlatform";

  /** The key under which the root has the namespace of its own name. */
  static final String OWN_NAMESPACE = "{}";

  /** The namespace of DMN 1.1 as Flowable writes it. */
  static final String SHORT_NAMESPACE = "http://www.omg.org/spec/DMN/20151101";

  private static final int DEPTH_MAX = 64;

  /** The namespaces of DMN 1.1 to 1.5. */
  private static final Pattern NAMESPACE =
      Pattern.compile(
          "https?://www\\.omg\\.org/spec/DMN/(20151101|20180521|20191111|20211108|20230324)/.*|"
              + Pattern.quote(SHORT_NAMESPACE));

  /** Reads the root of a file. Neither entities nor other files are resolved. */
  static XmlElement read(String content) throws DmnRefusal {
    XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
    factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
    factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
    // These limits also count each &lt; in a cell. Without a DTD, there are no other entities.
    factory.setProperty("jdk.xml.maxGeneralEntitySizeLimit", "0");
    factory.setProperty("jdk.xml.totalEntitySizeLimit", "0");
    try {
      return root(factory.createXMLStreamReader(new StringReader(content)));
    } catch (XMLStreamException e) {
      Location place = e.getLocation();
      String reason = String.valueOf(e.getMessage()).replaceFirst("(?s).*?Message: ", "");
      throw malformed(place == null ? 0 : place.getLineNumber(), "the XML is malformed: " + reason);
    }
  }

  private static XmlElement root(XMLStreamReader xml) throws XMLStreamException, DmnRefusal {
    while (xml.next() != XMLStreamConstants.START_ELEMENT) {
      if (xml.getEventType() == XMLStreamConstants.DTD) {
        throw malformed(xml.getLocation().getLineNumber(), "a DOCTYPE is not allowed");
      }
    }
    String namespace = String.valueOf(xml.getNamespaceURI());
    if (!xml.getLocalName().equals("definitions") || !NAMESPACE.matcher(namespace).matches()) {
      throw malformed(
          xml.getLocation().getLineNumber(), "the root is not 'definitions' of DMN 1.1 to 1.5");
    }
    XmlElement root = element(xml, namespace, 0);
    while (xml.hasNext()) {
      xml.next();
    }
    return root;
  }

  private static XmlElement element(XMLStreamReader xml, String namespace, int depth)
      throws XMLStreamException, DmnRefusal {
    int line = xml.getLocation().getLineNumber();
    if (depth > DEPTH_MAX) {
      throw malformed(line, "more than " + DEPTH_MAX + " elements are nested");
    }
    String name = xml.getLocalName();
    Map<String, String> attributes = new HashMap<>();
    for (int i = 0; i < xml.getAttributeCount(); i++) {
      attributes.put(xml.getAttributeName(i).toString(), xml.getAttributeValue(i));
    }
    for (int i = 0; i < xml.getNamespaceCount(); i++) {
      attributes.put("xmlns:" + i, String.valueOf(xml.getNamespaceURI(i)));
    }
    if (depth == 0) {
      attributes.put(OWN_NAMESPACE, namespace);
    }
    List<XmlElement> children = new ArrayList<>();
    StringBuilder text = new StringBuilder();
    while (xml.next() != XMLStreamConstants.END_ELEMENT) {
      if (xml.isStartElement()) {
        boolean isDmn = namespace.equals(xml.getNamespaceURI());
        XmlElement child = element(xml, namespace, depth + 1);
        if (isDmn) {
          children.add(child);
        }
      } else if (xml.isCharacters() || xml.getEventType() == XMLStreamConstants.CDATA) {
        text.append(xml.getText());
      }
    }
    return new XmlElement(name, attributes, children, text.toString().strip(), line);
  }

  private static DmnRefusal malformed(int line, String problem) {
    return new DmnRefusal(
        DiagnosticCode.BAD_DMN, Math.max(0, line), problem, "save the file again in a DMN editor");
  }

  /** Empty if the element does not have it. */
  String attribute(String key) {
    return attributes.getOrDefault(key, "").strip();
  }

  List<XmlElement> all(String child) {
    return children.stream().filter(it -> it.name.equals(child)).toList();
  }

  Optional<XmlElement> first(String child) {
    return children.stream().filter(it -> it.name.equals(child)).findFirst();
  }

  /** The text of a child; empty if there is none. */
  String textOf(String child) {
    return first(child).map(XmlElement::text).orElse("");
  }

  /** The name of a decision, an input or a knowledge model. */
  String label() {
    return attribute("name").isEmpty() ? attribute("id") : attribute("name");
  }

  /** The type of the variable of a decision or an input. */
  String variableType() {
    return first("variable").map(it -> it.attribute("typeRef")).orElse("");
  }

  /** Returns the FEEL text of an expression or a cell. */
  String feel() throws DmnRefusal {
    requireFeel();
    if (first("importedValues").isPresent()) {
      throw DmnRefusal.unsupported("'importedValues'", "write the expression into this file");
    }
    return textOf("text");
  }

  void requireFeel() throws DmnRefusal {
    String language = attribute("expressionLanguage");
    if (!language.isEmpty() && !language.toLowerCase(Locale.ROOT).contains("feel")) {
      throw DmnRefusal.unsupported("the language '" + language + "'", "write it in FEEL");
    }
  }
}
