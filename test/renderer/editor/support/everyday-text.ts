/** Strings that people write every day, and that happen to contain Markdown's symbols. */

const lines = (text: string): string[] => text.trim().split('\n');
const { raw } = String;

/** Each of these can stand anywhere in a line. */
export const phrases = {
  paths: lines(raw`
\\nas\team\_archive
C:\Users\mia\.ssh\config
C:\logs\*.txt
~/notes/my_file_2.md
src/*/test/*.ts
src/**/fixtures/**/*.json
pkg/__init__.py
/srv/_old_/index.html
*.jpg,*.png
report*final*.pdf`),
  keys: lines(raw`
k7*Tent*42
Xy**9q**Lm
Pa$$w0rd$$1
$2y$10$abcDEF
q8$Wind$mill
aB3~~x9~~Q
7x9Kq2
k7\#x\!9
dGVzdA==
138****5678 or 139****1234`),
  prices: lines(raw`
$5 or $6
US$ 1,200.50
20$ (18€)
3*4€ + 2*5€
days*rate + km*fee
(a+b)*(c+d)*e
=$A$1+$B$2
50% off`),
  dates: lines(raw`
7. Juni
21. Juni 2027
1. Mai
03. März
2027. A good year
14.03.2027
9) later`),
  sizes: lines(raw`
2*3*4
2m*3m*4m
120cm*60cm*75cm
2米*3米*4米
长*宽*高
长2米*宽3米*高4米
x**2 + y**2
>5 kg
~10 min`),
  shell: lines(raw`
PATH=$PATH:$HOME/bin
echo "$USER" "$HOME"
cp $(pwd)/$(date).log .
find . -name '*.log' -o -name '*.tmp'
find . -exec rm {} \;
SELECT COUNT(*), MAX(*) FROM t
if [[ -f a.txt ]]; then
grep '^[a-z]+' a.txt
sed 's/.*id.*/x/'
handlers[0](event)
vector<std::string> names
if __name__ == "__main__":
p->next
ls | wc -l`),
  people: lines(raw`
Bo Lind <bo@example.org>
Mitarbeiter*innen und Kolleg*innen
mia_k@example.org
R&D, C++ and C#
^_^ thanks ^_^
+44 20 7946 0000`).concat('don`t, it`s late'),
};

/** Each of these needs lines of its own. */
export const passages = [
  'The key is under the mat.\nSee you, Bo\n-- \nBo, camp office',
  'Thanks\n--\nMia',
  '12 + 30\n+4\n=====\n46',
  '7. Juni Aufbau\n21. Juni Abbau',
  '1. Mai\n1. Juni\n1. Juli',
  '2. Yes\n5. No\n9. Later',
  '7. Juni\n\n21. Juni\n\n3. Juli',
  '+ 49 170 1234567',
  '10\n+ 30\n+ 4',
  'Key a*b\nand c*d',
  'docker run \\\n--rm app',
];
