"""Runs the functions of the application. The package _link talks to the coordinators."""
