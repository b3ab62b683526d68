"""The version of DistriC, as Python writes it. tools/generate.py takes it from pom.xml."""

__version__ = "2.0.0.dev0"
