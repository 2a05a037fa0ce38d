## Freezing a member's spending

freeze-offer = Sperre sofort alle deine anderen Geräte für Zahlungen. Türen können sie weiterhin öffnen. Dieses Gerät und deine Transponder funktionieren weiter. Wenn du in den letzten 30 Tagen einen Transponder an einem anderen Standort freigegeben hast, musst du das wiederholen.
freeze-other-devices = Deine anderen Geräte sind gesperrt
freeze-other-devices-since = Seit { $time } können nur dieses Gerät und deine Transponder dein Geld ausgeben.
freeze-revoke-first = Wenn das Gerät noch fehlt, widerrufe es unter „Konto“, bevor du die Sperre aufhebst.
freeze-replace-keys = Volle Rechte anfordern, um das verlorene Handy endgültig abzumelden
freeze-this-device = Dieses Gerät ist gesperrt
freeze-this-device-since = Am { $time } hat ein anderes deiner Geräte Zahlungen gesperrt. Auf jenem Gerät kannst du die Sperre aufheben.
freeze-by-former-device = Am { $time } hat eines deiner Geräte Zahlungen gesperrt, und inzwischen ist es abgemeldet. Wenn du es nicht abgemeldet hast, benutzt jemand anderes dein Konto. Sag dann dem Vorstand Bescheid.
freeze-all-devices = Alle deine Geräte sind gesperrt
freeze-each-other = Du hast die anderen gesperrt, und eines von ihnen hat dieses gesperrt. Wenn das dein verlorenes Handy ist, lass es so und sprich mit dem Vorstand. Keines kann solange bezahlen.
freeze-release-other = Das andere Gerät freigeben
freeze-stays-frozen = Dieses Gerät bleibt gesperrt. Wer das andere hat, kann dann dein Geld ausgeben und deine Anfrage nach vollen Rechten abbrechen.
recovery-overruled = Die Betreiber haben trotz eines Widerspruchs zugestimmt. Das wird am { $time } wirksam.
freeze-if-not-you = Wenn du das nicht warst, prüfe unter „Konto“ deine Geräte und sag dem Vorstand Bescheid.
freeze-only-if-found = Ein verlorenes Gerät, das noch angemeldet ist, kann dann wieder dein Geld ausgeben.
freeze-end-in-14-days = In 14 Tagen entsperren
freeze-ends-on = Ein gesperrtes Gerät hat um das Ende der Sperre gebeten. Sie endet am { $time }.
freeze-ended = Alle deine Geräte können wieder bezahlen.
freeze-taken-back = Du hast deine Sperre zurückgenommen. Dieses Gerät bleibt gesperrt.
freeze-keep = Gesperrt lassen
freeze-of-member = Ein Gerät des Mitglieds hat die anderen für Zahlungen gesperrt, vielleicht weil ein Handy verloren ging.
recovery-disputed = Ein gesperrtes Gerät hat widersprochen. Jetzt muss mehr als die Hälfte der Betreiber zustimmen. Sprich mit ihnen.
decisions-recovery-disputed = Vorsicht: Ein anderes Gerät dieses Mitglieds widerspricht. Entweder ist es das verlorene, oder die Anfrage stammt von jemand anderem. Frag das Mitglied persönlich. Wenn du die Anfrage ablehnst, werden seine Geräte entsperrt.

## Actions

action-member-freeze = Meine anderen Geräte sperren
    .done = Deine anderen Geräte sind jetzt gesperrt.
action-member-unfreeze = Sperre aufheben
    .done = Wenn dieses Gerät gesperrt hat, ist das jetzt zurückgenommen. Sonst endet die Sperre binnen 14 Tagen.

## Emails

mail-kind-freeze = Gesperrte Zahlungen
freeze-email-begun = eines deiner Geräte hat alle anderen für Zahlungen gesperrt.
freeze-email-ending = eines deiner gesperrten Geräte möchte wieder bezahlen. Das kann es in spätestens 14 Tagen, wenn du nicht auf „Gesperrt lassen“ drückst.
email-kind-freeze =
    { $what }

    Wenn du das nicht warst, melde dich auf der unten verlinkten Seite an und sag dem Vorstand Bescheid.
    .subject = deine gesperrten Geräte

## Error messages

refusal-freeze-none = Deine Zahlungen sind nicht gesperrt.
refusal-member-frozen = Ein anderes deiner Geräte hat dieses gesperrt. Heb die Sperre dort auf oder sieh auf deiner Startseite nach.
refusal-recovery-disputed = Es liegt schon ein Widerspruch vor. Sprich mit den Betreibern, die jetzt entscheiden.
