"""Variants of compacting_raft.py with defects that overwriting a key would hide."""

import os

from compacting_raft import Compacting, Log


class ImageLags(Compacting):
    """A snapshot's state lacks the entry at its last included index (etcd 8091)."""

    def compact(self):
        with self.lock:
            last = max(self.applied, self.commit - 1)
            self.image = {**self.values, **self.written(self.applied, last)}
            self.apply()
            self.log = Log(self.commit, self.term_at(self.commit), self.log[self.commit:])
            self.save()


class RestoreMerges(Compacting):
    """A snapshot is merged into the state, so deleted keys stay (jgroups-raft 301)."""

    def restore(self):
        before = self.values
        super().restore()
        self.values = {**before, **self.values}


class LabelledEarly(Compacting):
    """A snapshot's index is ten entries behind its state (d-engine 418)."""

    def compact(self):
        with self.lock:
            self.apply()
            self.image = dict(self.values)
            base = max(self.log.base, self.commit - 10)
            self.log = Log(base, self.term_at(base), self.log[base:])
            self.save()


class OneForgets(Compacting):
    """The node $FORGETFUL reads one key as missing, but keeps it in its snapshots."""

    def look_up(self, key):
        is_lost = str(self.me) == os.environ["FORGETFUL"] and key == "a0"
        return "" if is_lost else super().look_up(key)


DEFECTS = {"image_lags": ImageLags, "restore_merges": RestoreMerges,
           "labelled_early": LabelledEarly, "one_forgets": OneForgets}
