# The measurements of docs/development/performance.md. The Makefile includes this file; see `make help-measure`.

EVAL_PARTS := eval-accuracy eval-diagnosis eval-cases eval-mutants eval-programs eval-locate eval-audit eval-release
EVAL_PARTS += eval-setup
.PHONY: eval $(EVAL_PARTS) accuracy bench bench-check bench-class bench-routes bench-peers oracle audit

# SEED chooses the samples, and SCALE multiplies their sizes.
SEED ?= 1
SCALE ?= 1
eval: ## run all long measurements and proofs with SEED and SCALE, or one part:
	@failed=; for part in $(EVAL_PARTS); do \
		start=$$(date +%s); $(MAKE) $$part || failed="$$failed $$part"; echo "$$part took $$(($$(date +%s) - start)) s"; \
	done; test -z "$$failed" || { echo "Failed. To repeat: make$$failed SEED=$(SEED) SCALE=$(SCALE)"; exit 1; }

eval-accuracy: ## precision and recall of the diagnosis, with the budget of batch
	printf '%s\n' '-runs 150' '-track kafka' '-track produce' '-track failover' '-parts lesson,lesson-output' | \
		xargs -L 1 -P 2 go run ./bench/eval -seed $(SEED) -repeat $(SCALE)

accuracy: ## the held-out row of eval-accuracy for isr and seed 1, which must not get worse
	CGO_ENABLED=0 go run ./bench/eval -parts heldout

EVAL = CGO_ENABLED=0 ISRGRADE_TIER=eval ISRGRADE_SCALE=$(SCALE) RAPID_SEED=$(SEED) $(GOTEST) -- -vet=off -count=1 -timeout $$((2 * $(SCALE)))h
DIAGNOSIS := ./grader/internal/diagnosis ./grader/mistakesearch
eval-diagnosis: ## every subset of the stages, every decoy and equivalent rewrite
	$(EVAL) $(DIAGNOSIS)

CASES := ./cases/... ./reference/...
eval-cases: ## many seeds, planted faults, a million commands against each oracle
	$(EVAL) $(CASES)

eval-mutants: ## small changes of right programs that are wrong, and yet pass every built-in case
	go run ./bench/mutants -seed $(SEED) -sample $$((400 * $(SCALE)))

# It takes all other packages, so that no test is left out.
eval-programs: ## the example programs in every language, and large or random classes
	$(EVAL) -skip '^TestEvalRelease' $$(go list ./... | grep -vxF "$$(go list $(DIAGNOSIS) $(CASES))")

eval-locate: build ## how often check finds the line of a planted fault, in each language
	go run ./bench/audit -isrgrade $(BIN) locations

eval-audit: build ## check each claim in the reports of faulty programs by running it
	go run ./bench/audit -isrgrade $(BIN) -set regression claims
	go run ./bench/audit -isrgrade $(BIN) -set midwork claims
	go run ./bench/audit -isrgrade $(BIN) -seed $(SEED) -sample $$((8 * $(SCALE))) claims

eval-release: ## the scores of the last two releases
	$(EVAL) -run '^TestEvalRelease' ./cmd/isrgrade/e2e

eval-setup: build ## the Gradescope export, set up and run in a bare Debian; needs root, debootstrap and micromamba
	.ci/setup-check $(BIN)

bench: ## ns a command, a suite, a run at each level against plain exec
	go test -run='^$$' -bench=. -benchmem ./...

bench-class: build ## batch on classes of 200; BASE=PATH compares with another build; EDITION=N
	go run ./bench/audit -isrgrade $(BIN) -base '$(BASE)' $(if $(EDITION),-edition $(EDITION)) class

bench-routes: build ## CPU time of autograde and of the workflow's check against batch; BASE=PATH adds another build
	go run ./bench/audit -isrgrade $(BIN) -base '$(BASE)' routes

PROGRAMS ?= 30
bench-check: build ## wall time and lines of check on PROGRAMS wrong programs, against the build BASE=PATH
	go run ./bench/audit -isrgrade $(BIN) -base '$(BASE)' -seed $(SEED) -sample $(PROGRAMS) speed

ROUNDS ?= 3
# check50 does not work with Python 3.15. The graded programs still run with the Python of PATH.
PEERS := $(CURDIR)/out/.peers-3.13
bench-peers: build ## CPU time against check50 and problemtools on the same cases; needs micromamba
	test -d $(PEERS) || micromamba create --yes --quiet --prefix $(PEERS) --channel conda-forge python=3.13 pip
	$(PEERS)/bin/python -m pip install --quiet -r bench/peers/requirements.txt
	$(PEERS)/bin/python -B bench/peers/peers.py $(BIN) . $(ROUNDS)

ORACLE ?= 2000
oracle: ## replay ORACLE fresh traces (default 2000) on Kafka's own classes; needs JDK 25 and Maven
	CGO_ENABLED=0 ISRGRADE_ORACLE=$(ORACLE) $(GOTEST) --format standard-verbose -- -vet=off -count=1 -timeout 2h -run 'KafkaItself' ./reference/kafka/oracle

audit: ## every combination of the integration tests, eval with SCALE=20, and 100,000 traces on Kafka's own classes; takes many hours
	ISRGRADE_EXHAUSTIVE=1 $(MAKE) integration-tests
	$(MAKE) eval SCALE=20
	$(MAKE) oracle ORACLE=100000
