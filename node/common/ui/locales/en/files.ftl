files-there-are-no-files = There are no files for you.
files-older-files = Older files
files-on-pages-of-node = on the pages of node { $node }
files-for-staff = for staff
files-for-members = for members
files-for-everybody = for everybody
files-remove-for-good = Remove for good
files-who-can-open-it = Who can open it
files-file = File
community-files = Files
content-side-is-number-of = `side` is a number of pixels.
content-add-on-does-not = The add-on does not answer. Its operators find why in the log, under { $id }.

## Actions

action-file-put = Upload a file
    .done = Saved the file { $name }.
action-file-remove = Remove a file
    .done = Removed the file { $name }.
