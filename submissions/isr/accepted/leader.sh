# Bash's own arithmetic has 64 bits, so no other program is started. The arrays
# are indexed by broker id, and an entry that is not set counts as 0.

read -r _ lag_max
read -r _ min_isr
read -r _ leader followers
leo=0 hw=0
declare -a removed offsets caught_up_at fetched_at leo_at_fetch

raise_hw() {
  local id lowest=$leo
  for id in $followers; do
    ((!removed[id] && offsets[id] < lowest && (lowest = offsets[id])))
  done
  ((hw = lowest > hw ? lowest : hw))
}

fetch() {
  local id=$1 offset=$2
  if ((offset >= leo)); then
    ((caught_up_at[id] = now))
  elif ((offset >= leo_at_fetch[id])); then
    ((caught_up_at[id] = fetched_at[id]))
  fi
  ((offsets[id] = offset, fetched_at[id] = now, leo_at_fetch[id] = leo))
  ((offset >= hw)) && removed[id]=0
  raise_hw
}

status() {
  local id isr=$leader size=1 writes=OK
  for id in $followers; do
    ((now - caught_up_at[id] > lag_max)) && removed[id]=1
    ((removed[id])) || isr+=,$id size=$((size + 1))
  done
  raise_hw
  ((size >= min_isr)) || writes=NOT_ENOUGH_REPLICAS
  echo "t=$now LEO=$leo HW=$hw ISR=$isr WRITES=$writes"
}

while read -r time command first _ offset; do
  now=${time#t=}
  case $command in
    APPEND) ((leo += first)); raise_hw ;;
    FETCH) fetch "$first" "$offset" ;;
    STATUS) status ;;
  esac
done
exit 0 # otherwise the status is that of the last command, and ((0)) fails
