package notices;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.xml.sax.SAXException;

/** An element of an XML file. Missing texts and attributes are empty. */
record Xml(Element element) {

  static Xml read(Path file) throws IOException {
    try {
      DocumentBuilderFactory factory = DocumentBuilderFactory.newDefaultInstance();
      factory.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true);
      return new Xml(factory.newDocumentBuilder().parse(file.toFile()).getDocumentElement());
    } catch (ParserConfigurationException | SAXException e) {
      throw new IOException("cannot read '" + file + "': " + e.getMessage(), e);
    }
  }

  /** Returns the elements at a path such as {@code parent/version}. */
  List<Xml> all(String path) {
    String[] steps = path.split("/", 2);
    List<Xml> found = new ArrayList<>();
    for (Node node = element.getFirstChild(); node != null; node = node.getNextSibling()) {
      if (node instanceof Element child && child.getTagName().equals(steps[0])) {
        found.addAll(steps.length == 1 ? List.of(new Xml(child)) : new Xml(child).all(steps[1]));
      }
    }
    return found;
  }

  List<String> texts(String path) {
    return all(path).stream().map(it -> it.element.getTextContent().strip()).toList();
  }

  String text(String path) {
    return String.join("\n", texts(path));
  }

  String attribute(String name) {
    return element.getAttribute(name);
  }
}
