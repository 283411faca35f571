"""Is loaded first, because a Python without audit hooks cannot load the other modules."""

import sys

if not hasattr(sys, "addaudithook"):
    print('{"stopped": "unguarded"}')
    sys.exit()
