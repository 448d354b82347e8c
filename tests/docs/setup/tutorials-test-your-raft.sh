# shellcheck shell=bash
# The reader's program at the end of each part, and copies with one mistake each.
cp "$REPOSITORY/tests/fixtures/programs/tutorial.py" complete.py
sed 's/self\.save_.*/pass/' complete.py >saves_nothing.py
sed 's/self.log\[self.last_applied\]\["command"\]/self.log[self.last_applied]/' saves_nothing.py >applies_whole_entry.py
sed '/# on a follower/d' complete.py >follower_saves_no_entries.py
sed 's/= reply\["conflictIndex"\]/-= 1/' complete.py >backs_up_slowly.py
