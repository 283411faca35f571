"""Loads the modules given as arguments (name, source, ...) and runs the last one."""

import sys
import types

if not hasattr(sys, "addaudithook"):  # so old a Python cannot load the modules either
    print('{"stopped": "unguarded"}')
    sys.exit()

for name, source in zip(sys.argv[1::2], sys.argv[2::2]):
    sys.modules[name] = types.ModuleType(name)
    exec(compile(source, name, "exec"), vars(sys.modules[name]))  # noqa: S102
sys.modules[sys.argv[-2]].main()
