jobs: 2
show: none
