to-do-add-on-is-not = Das Add-on { $id } von { $site } läuft nicht
addons-add-on-is-container = Ein Add-on ist ein Container oder eine kleine virtuelle Maschine, die ein Knoten für deinen Standort ausführt, etwa ein Wiki.
addons-it-stops-running-for = Es wird endgültig beendet.
addons-publisher = Herausgeber
addons-its-pages-are-for = Seine Seiten sind für
addons-release = Release { $number }: { $version }
addons-roll-back = Zurückrollen
addons-log-of = Protokoll von { $id }
addons-build-log-of-release = Build-Protokoll zu Release { $number } von { $addon_id }
addons-it-is-empty = Es ist leer.

## Actions

action-addon-remove = Add-on entfernen
    .done = Das Add-on { $id } wurde entfernt.
action-addon-set = Add-on einrichten
    .done = Das Add-on { $id } ist gespeichert.
action-release-publish = Release veröffentlichen
    .done = Version { $version } von { $addon_id } ist veröffentlicht.
action-release-undo = Release zurücknehmen
    .done = Release { $number } von { $addon_id } ist zurückgenommen.
summary-release-publish = Eine Version eines Add-ons an die Standorte verteilen, die dich als Herausgeber eingetragen haben.
summary-release-undo = Eines deiner Releases zurücknehmen. An seinen Standorten läuft dann wieder das vorherige.

## Form labels

field-AddonSet-site_id = Standort
field-AddonSet-id = Kurzname
    .help = Kleinbuchstaben ohne Umlaute, Ziffern und Bindestriche.
field-AddonSet-node = Knoten, auf dem es läuft
field-AddonSet-publisher_id = Herausgeber
    .help = Das Mitglied, dessen Releases ausgeführt werden.
field-AddonSet-shown_to = Wer seine Seiten öffnen darf
field-AddonRemove-site_id = Standort
field-AddonRemove-id = Add-on
field-ReleasePublish-addon_id = Add-on
field-ReleasePublish-version = Version
field-ReleasePublish-manifest = Manifest
    .help = Was ausgeführt werden soll, als JSON.
field-ReleasePublish-healthy_s = Sekunden, bis es als stabil gilt
field-ReleasePublish-patience_s = Sekunden, bis es zurückgenommen wird
field-ReleaseUndo-addon_id = Add-on
field-ReleaseUndo-number = Nummer des Releases

## Emails

mail-kind-addon = Add-on
email-kind-addon =
    .subject = zu einem Add-on

## A member's copy of their data

data-section-addon = Add-ons
data-section-release = Releases

## Error messages

refusal-addon = Dieses Add-on gibt es nicht, oder du darfst es nicht öffnen.
refusal-addon-console = Die Stunde ist um, oder du hast das Recht dazu nicht mehr. Öffne die Konsole neu.
refusal-addon-count = Mehr Add-ons sind nicht möglich. Entferne zuerst eines.
refusal-addon-health = Gib an, in welchem Zustand das Add-on ist.
refusal-addon-node = Dieses Add-on läuft auf einem anderen Knoten. Frag dort nach.
refusal-addon-pages = Das Release dieses Add-ons hat keine Seiten.
refusal-addon-release = Für dieses Add-on ist inzwischen ein anderes Release vorgesehen.
refusal-addon-runtime = Das Add-on antwortet nicht oder kann das gerade nicht. Versuch es später noch einmal.
refusal-addon-ticket = Dieser Link ist abgelaufen oder gehört zu einem anderen Add-on. Öffne es noch einmal von deiner Seite aus.
refusal-release = Dieses Release gibt es nicht, oder es gehört nicht dir.
refusal-release-manifest = Das Manifest ist ungültig. Prüfe seine Felder.
refusal-release-patience = Die Zeit bis zur Rücknahme muss länger sein als die, bis das Release als stabil gilt, und darf höchstens einen Tag betragen.
refusal-release-publisher = Kein Standort hat dich als Herausgeber dieses Add-ons eingetragen.
refusal-release-rolling = Ein anderes Release wird gerade verteilt. Warte darauf oder nimm es zurück.
refusal-release-stages = Gib bis zu zehn Stufen an. Jede braucht einen Standort, und keiner darf doppelt vorkommen.
refusal-release-state = Dieses Release ist schon zurückgenommen.
refusal-release-target = Einer der Standorte hat dich nicht als Herausgeber dieses Add-ons eingetragen.

## Recorded: add-ons and their releases

recorded-addon-does-not-run = Das Add-on { $id } von { $site_id } läuft nicht. { $why }
recorded-addon-rolled-back = Version { $version } von { $id } wurde zurückgenommen. { $why }
recorded-addon-at-site = Bei { $site_id }: { $why }
recorded-addon-not-healthy = Bei { $site_id } lief es nicht binnen { $seconds } s fehlerfrei.
recorded-addon-not-healthy-why = Bei { $site_id } lief es nicht binnen { $seconds } s fehlerfrei. { $why }
recorded-addon-taken-back = Der Herausgeber hat die Version zurückgezogen.
recorded-addon-no-site-left = Kein Standort, der die Version hatte, ist mehr übrig.
recorded-addon-node-left = Dieser Knoten hat den Verbund verlassen: Nenne einen anderen.
recorded-addon-site-not-allowed = Beim Knoten { $id } steht { $site_id } nicht in `addons.sites`.
recorded-addon-unknown-kind = Dieser Knoten kennt diese Art von Add-on nicht.
recorded-addon-no-kernel = Kernel oder initrd sind noch nicht auf dem Knoten.
recorded-addon-starting = Es wird gestartet.
recorded-addon-runs = Es läuft.
recorded-addon-runs-unchecked = Es läuft, hat aber die Funktionsprüfung noch nicht bestanden.
recorded-addon-not-pinned = Das Image ist nicht festgelegt: Gib es als REPOSITORY@sha256:HEX an.
recorded-addon-image-not-allowed = Dieser Knoten erlaubt das Image nicht: Trage `{ $image }` in die Einstellung `images` ein.
recorded-addon-no-network = Dieser Knoten lässt kein Add-on ins Netz: Schalte die Einstellung `network` ein.
recorded-addon-check-needs-port = Die Funktionsprüfung braucht einen Port und einen Pfad, der mit einem Schrägstrich beginnt.
recorded-addon-environment = Die Umgebung muss aus NAME=VALUE bestehen.
recorded-addon-needs-at-least = Es braucht mindestens { $mib } MiB Speicher und 1 Prozent eines Kerns.
recorded-addon-memory-left = Es verlangt { $asked } MiB, frei sind { $left }: Erhöhe die Einstellung `memory_mib_max`.
recorded-addon-cpu-left = Es verlangt { $asked } Prozent eines Kerns, frei sind { $left }: Erhöhe `cpu_percent_max`.
recorded-addon-too-many = Auf einem Knoten laufen höchstens { $count } Add-ons: Entferne ein anderes.
recorded-addon-no-engine-set = Es ist keine Container-Engine eingestellt: Trage den Socket von Docker in die Einstellung `engine` ein.
recorded-addon-engine-says = Die Engine meldet: { $error }
recorded-addon-engine-not-yet = Die Engine hat noch nicht geantwortet: Frag noch einmal.
recorded-addon-no-engine = Keine Engine antwortet: Starte Docker und gib dem Benutzer des Knotens Zugriff auf { $socket }.
recorded-addon-no-cgroups = Die Engine kann Container nicht begrenzen: Schalte im Kernel die cgroups für memory, cpu und pids ein.
recorded-addon-pulling = Das Image wird geladen.
recorded-addon-not-pulled = Das Image fehlt und lässt sich nicht laden: { $why }
recorded-addon-pull-not-pinned = Es ist nicht festgelegt.
recorded-addon-pull-slow = Es dauert zu lange.
recorded-addon-pull-not-kept = Die Engine hat es nicht behalten.
recorded-addon-removed = Jemand anderes hat den Container oder sein Netzwerk entfernt.
recorded-addon-ended-with = Es endete mit Code { $code }: Sieh ins Protokoll.
recorded-addon-out-of-memory = Der Speicher hat nicht gereicht: Gib ihm mehr.
recorded-addon-check-silent = Die Funktionsprüfung bekommt keine Antwort: Sieh ins Protokoll.
recorded-addon-check-gives = Die Funktionsprüfung ergibt { $status }: Sieh ins Protokoll.
recorded-addon-hypervisor-unreachable = Der Hypervisor lässt sich nicht starten oder erreichen: { $error }.
recorded-addon-firecracker-refuses = Firecracker lehnt es ab: { $error }
recorded-addon-hypervisor-ended = Der Hypervisor endete mit { $status }: Sieh ins Protokoll.
recorded-addon-kernel-panic = Der Kernel ist abgestürzt: Sieh ins Protokoll.
recorded-addon-time-limit = Es wurde nach seinem Zeitlimit von { $seconds } s gestoppt.
recorded-addon-powered-off = Es hat sich selbst ausgeschaltet.
recorded-addon-hypervisor-sought = Ein Hypervisor wird gerade gesucht: Frag noch einmal.
recorded-addon-needs-kvm = Firecracker braucht KVM: Gib dem Benutzer des Knotens Zugriff auf /dev/kvm oder installiere QEMU (qemu-system-x86).
recorded-addon-no-hypervisor = Es wurde kein Hypervisor gefunden: Installiere QEMU (qemu-system-x86) oder Firecracker, oder trage einen in die Einstellung `qemu` oder `firecracker` ein.
recorded-addon-no-setpriv = Ohne setpriv könnte eine Micro-VM nach dem Ende des Knotens weiterlaufen: Installiere util-linux.
