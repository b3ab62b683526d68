"""Creates each kind of data on a node of a release, and writes the checks of this data."""
